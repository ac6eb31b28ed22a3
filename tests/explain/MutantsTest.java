package explain;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.lines.mutation.Program;
import bench.explain.lines.mutation.Site;
import bench.source.Mutants;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import node.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** All mutants of a node share its classes, so one operator that emits invalid bytecode would disable the others. */
@Tag("long")
class MutantsTest {
    private static final class Unchanged implements Mutants.Controller {
        @Override
        public int choose(int edit) {
            return Mutants.ORIGINAL;
        }

        @Override
        public void spend(int steps) {}
    }

    static List<Path> nodes() throws IOException {
        try (Stream<Path> variants = Files.list(Path.of("challenges", "variants"))) {
            return variants.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void theJvmAcceptsEveryMutant(Path file) throws SourceProblem {
        NodeSource source = NodeSource.read(file);
        Program program = new Program(source);
        List<Mutants.Edit> edits = program.sites().stream()
                .filter(site -> !site.mutations().isEmpty())
                .map(Site::edit)
                .toList();
        assertTrue(program.isSafeToMutate());
        Mutants mutants = new Mutants(source, program.classes(), edits);
        assertInstanceOf(Node.class, mutants.nodes(new Unchanged(), false).get());
    }
}
