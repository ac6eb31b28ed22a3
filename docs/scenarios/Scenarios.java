///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES *.java
//SOURCES ../puzzles/*.java
// The simulator, the loader of nodes and the report, as `install` gives them to a test:
//SOURCES ../../shared/junit/install/Install.java
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//MAIN scenarios.Scenarios

package scenarios;

import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.json.JsonMapper;

/** Writes {@link Recordings} into one JSON file, for {@code book}. Progress goes to stderr, and problems to stdout. */
public final class Scenarios {
    public static final List<Scenario> ALL = List.of(
            new OneHop(),
            new HealedPartition(),
            new GridAndStar(),
            new TwoWaits(),
            new StaleRead(),
            new CrashedWriter(),
            new OvertakenMessage(),
            new StablePrefix(),
            new CrossingWrites(),
            new EffectBeforeCause(),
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

    private Scenarios() {}

    public static void main(String[] arguments) throws IOException {
        List<String> names =
                arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : Recordings.names();
        if (arguments.length == 0
                || arguments[0].startsWith("-")
                || !Recordings.names().containsAll(names)) {
            System.err.println("Usage: ./jbang run docs/scenarios/Scenarios.java OUTPUT.json [puzzles/LoseAValue ...]");
            System.exit(ExitCodes.USAGE);
        }
        var recordings = new Recordings(Repository.root().toAbsolutePath().normalize());
        var recorded = new ConcurrentSkipListMap<String, Recordings.Recorded<?>>();
        var started = new AtomicInteger();
        names.parallelStream().forEach(name -> {
            System.err.println("recording " + name + " (" + started.incrementAndGet() + " of " + names.size() + ")");
            try {
                recorded.put(name, recordings.record(name));
            } catch (BrokenScenario | SourceProblem | IllegalStateException e) {
                System.out.println(e.getMessage());
            }
        });
        if (!recorded.keySet().containsAll(names)) {
            System.out.println("Undo the change to the node, or update its scenario or puzzle.");
            System.exit(ExitCodes.FAIL);
        }
        Files.writeString(Path.of(arguments[0]), JsonMapper.shared().writeValueAsString(recorded));
    }
}
