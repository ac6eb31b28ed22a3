package variants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.gallery.Variant;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A reader can follow any design of stage 5 through at most three classes, besides the kernel's {@code Node}. */
final class LogDepthTest {
    private static final int MAX_DEPTH = 3;
    private static final Pattern SUBCLASS = Pattern.compile("(?m)^(?:\\w+ )*class (\\w+) extends (\\w+)");

    static Stream<Path> designs() throws SourceProblem {
        Stream<Path> solutions = Stream.of("5a", "5b", "5c").map(stage -> Path.of("challenges", stage + ".java"));
        Stream<Path> variants = Variant.all(Path.of("")).stream()
                .filter(variant -> variant.stage().id().startsWith("5"))
                .map(Variant::file);
        return Stream.concat(solutions, variants);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("designs")
    void isAtMostThreeClassesDeep(Path design) throws SourceProblem {
        NodeSource main = NodeSource.read(design);
        var superclasses = new HashMap<String, String>();
        Stream.concat(Stream.of(main), main.companions().stream())
                .flatMap(source -> SUBCLASS.matcher(source.text()).results())
                .forEach(match -> superclasses.put(match.group(1), match.group(2)));

        List<String> chain = new ArrayList<>();
        String type = main.directives("MAIN").getFirst();
        while (superclasses.containsKey(type)) {
            chain.add(type);
            type = superclasses.get(type);
        }

        assertEquals("Node", type);
        assertTrue(chain.size() <= MAX_DEPTH, chain::toString);
    }
}
