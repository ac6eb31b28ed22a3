package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.report.CheckSummary;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import node.Node;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import sim.Cluster;
import sim.Simulator;
import testing.EditedSolution;
import testing.Runs;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** What a reader does to try a claim: copy a node, edit it, and then check it or drive it by hand. */
abstract class Experiments {
    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    private record Results(List<CheckSummary> runs) {}

    @AutoClose
    final Simulator simulator = new Simulator(1);

    @TempDir
    private Path folder;

    /** The headers of the copies name the kernel and the stores' client by relative paths. */
    @BeforeEach
    void copyTheKernel() throws IOException {
        for (Path part : List.of(Path.of("shared", "node"), Path.of("shared", "kv"))) {
            Files.createDirectories(folder.resolve(part));
            try (var files = Files.newDirectoryStream(part)) {
                for (Path file : files) {
                    Files.copy(file, folder.resolve(file));
                }
            }
        }
    }

    static EditedSolution copyOf(String file) throws SourceProblem {
        return EditedSolution.ofFile(file);
    }

    /** Renames a copy, so that the judge applies the runs and limits of another stage. */
    static EditedSolution forStage(String stage, EditedSolution node) {
        Path main = node.main().resolveSibling(stage + "-copy.java");
        var texts = new HashMap<>(node.texts());
        texts.put(main, node.texts().get(node.main()));
        return new EditedSolution(main, texts);
    }

    static void assertBetween(double min, double max, double actual) {
        assertTrue(min <= actual && actual <= max, actual + " is not between " + min + " and " + max);
    }

    Report check(String stageOrFile, String options) {
        Path results = folder.resolve("results.json");
        Check check = Check.line("check --no-story " + options, "--json", results, stageOrFile);
        assertEquals("", check.err());
        return new Report(check, JSON.readValue(results, Results.class).runs().getFirst());
    }

    Report check(EditedSolution node, String options) throws IOException {
        return check(node.writeTo(folder).toString(), options);
    }

    /** Starts a solution, such as {@code 3d}, or a variant, such as {@code 3d-hardened}. */
    Cluster<Node> start(int size, String solution) {
        return simulator.cluster(size, Runs.solution(solution));
    }

    Cluster<Node> start(int size, EditedSolution node) throws IOException, SourceProblem {
        return simulator.cluster(size, load(node));
    }

    Nodes load(EditedSolution node) throws IOException, SourceProblem {
        return NodeSource.read(node.writeTo(folder)).load();
    }
}
