///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES *.java
//SOURCES ../puzzles/*.java
// The simulator, the loader of nodes and the report, as `install` gives them to a test:
//SOURCES ../../shared/tools/install/Install.java
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//MAIN scenarios.Scenarios

package scenarios;

import bench.run.Limits;
import bench.run.Stage;
import bench.support.ExitCodes;
import bench.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import puzzles.Puzzles;
import tools.jackson.databind.json.JsonMapper;

/** Writes all that the site needs from the simulator into one JSON file. Building the book runs this script. */
public final class Scenarios {
    public static final List<Scenario> ALL = List.of(
            new OneHop(),
            new HealedPartition(),
            new GridAndStar(),
            new HighWaterMark(),
            new StaleRead(),
            new OvertakenMessage(),
            new StablePrefix(),
            new CrossingWrites(),
            new FracturedRead(),
            new SplitBrain(),
            new StaleCandidate(),
            new Figure8(),
            new ForgottenVote(),
            new LogCompaction(),
            new TwoMajorities(),
            new CompetingChanges(),
            new IndependentGroups(),
            new MovingShard(),
            new CrashedCoordinator());

    /** Scenarios and puzzles are listed by class name, and the limits of official runs by stage. */
    private record Output(
            Map<String, Recording> scenarios, Map<String, Puzzles.Explored> puzzles, Map<String, Limits> limits) {}

    private Scenarios() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 1 || arguments[0].startsWith("-")) {
            System.err.println("Usage: ./jbang run docs/scenarios/Scenarios.java OUTPUT.json");
            System.exit(ExitCodes.USAGE);
        }
        var recordings = new TreeMap<String, Recording>();
        for (Scenario scenario : ALL) {
            try {
                Recording recording = new Recorder(Repository.root(), scenario).record(1);
                recordings.put(scenario.getClass().getSimpleName(), recording);
            } catch (BrokenScenario e) {
                System.err.println(e.getMessage());
            }
        }
        if (recordings.size() < ALL.size()) {
            System.err.println("Undo the change to the node, or update its scenario in docs/scenarios.");
            System.exit(ExitCodes.FAIL);
        }
        var limits = new TreeMap<String, Limits>();
        Stage.ALL.forEach(
                stage -> limits.put(stage.id(), stage.runs().getFirst().limits()));
        var output = new Output(recordings, exploreOrExit(), limits);
        Files.writeString(Path.of(arguments[0]), JsonMapper.shared().writeValueAsString(output));
    }

    private static Map<String, Puzzles.Explored> exploreOrExit() {
        var explored = new ConcurrentSkipListMap<String, Puzzles.Explored>();
        Puzzles.ALL.parallelStream().forEach(puzzle -> {
            try {
                explored.put(puzzle.name(), Puzzles.explore(Repository.root(), puzzle));
            } catch (IllegalStateException e) {
                System.err.println(e.getMessage());
            }
        });
        if (explored.size() < Puzzles.ALL.size()) {
            System.err.println("Undo the change to the node, or update its puzzle.");
            System.exit(ExitCodes.FAIL);
        }
        return explored;
    }
}
