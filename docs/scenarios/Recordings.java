package scenarios;

import bench.run.Limits;
import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import puzzles.Puzzle;
import puzzles.Puzzles;

/**
 * Makes each recording that the site needs: one per scenario, one per puzzle, and an index.
 *
 * @param root the repository's top folder, as an absolute path
 */
public record Recordings(Path root) {
    private static final String INDEX = "index";

    /** Decides the order of the levels, which each puzzle's recording holds. */
    private static final String PUZZLE_LIST = "docs/puzzles/Puzzles.java";

    /** @param inputs the text of the definition and of the nodes before the run, by their paths in the repository */
    public record Recorded<T>(Map<String, String> inputs, T data) {}

    /** @param limits those of each stage's first run, which the sliders show */
    private record Index(List<String> names, Map<String, Limits> limits) {}

    public static List<String> names() {
        return Stream.concat(Stream.of(INDEX), listedNames()).toList();
    }

    private static Stream<String> listedNames() {
        return Stream.concat(
                Puzzles.ALL.stream().map(Recordings::nameOf),
                Scenarios.ALL.stream().map(Recordings::nameOf));
    }

    private static String nameOf(Puzzle puzzle) {
        return "puzzles/" + puzzle.name();
    }

    private static String nameOf(Scenario scenario) {
        return "scenarios/" + scenario.getClass().getSimpleName();
    }

    /**
     * @param name one of {@link #names}
     * @throws IllegalStateException if a puzzle's wrong design cannot be broken, or its solution can
     */
    public Recorded<?> record(String name) throws BrokenScenario, SourceProblem {
        String definition = "docs/" + name + ".java";
        for (Puzzle puzzle : Puzzles.ALL) {
            if (nameOf(puzzle).equals(name)) {
                Map<String, String> inputs = inputs(List.of(definition, PUZZLE_LIST), Puzzles.nodeFiles(puzzle));
                return new Recorded<>(inputs, Puzzles.explore(root, puzzle));
            }
        }
        for (Scenario scenario : Scenarios.ALL) {
            if (nameOf(scenario).equals(name)) {
                List<String> nodes = List.of(
                        scenario.setup().firstAttempt(), scenario.setup().solution());
                return new Recorded<>(inputs(List.of(definition), nodes), new Recorder(root, scenario).record(1));
            }
        }
        return index();
    }

    private Recorded<Index> index() throws SourceProblem {
        var limits = new TreeMap<String, Limits>();
        Stage.ALL.forEach(
                stage -> limits.put(stage.id(), stage.runs().getFirst().limits()));
        List<String> lists = List.of("docs/scenarios/Scenarios.java", PUZZLE_LIST, "shared/bench/run/Stages.java");
        return new Recorded<>(inputs(lists, List.of()), new Index(listedNames().toList(), limits));
    }

    private Map<String, String> inputs(List<String> definitions, List<String> nodes) throws SourceProblem {
        var sources = new ArrayList<NodeSource>();
        for (String file : definitions) {
            sources.add(NodeSource.read(root.resolve(file)));
        }
        for (String file : nodes) {
            NodeSource node = NodeSource.read(root.resolve(file));
            sources.add(node);
            sources.addAll(node.companions());
        }
        var texts = new TreeMap<String, String>();
        for (NodeSource source : sources) {
            Path path = root.relativize(source.file().toAbsolutePath().normalize());
            texts.put(path.toString().replace('\\', '/'), source.text());
        }
        return texts;
    }
}
