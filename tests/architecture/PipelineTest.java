package architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** There is one judge: every client builds a request, and only the pipeline makes runs. */
class PipelineTest {
    /** Returns the top-level classes that call or refer to a member whose full name matches, apart from its own. */
    private static Set<String> usersOf(String member) {
        var users = new TreeSet<String>();
        Pattern pattern = Pattern.compile(member);
        for (JavaClass type : SharedClasses.ALL) {
            for (JavaAccess<?> access : type.getAccessesFromSelf()) {
                if (!access.getTargetOwner().equals(type)
                        && pattern.matcher(access.getTarget().getFullName()).lookingAt()) {
                    users.add(type.getName().split("\\$")[0]);
                }
            }
        }
        return users;
    }

    @Test
    void onlyChecksRunsSeeds() {
        assertEquals(Set.of("bench.check.SeedRun"), usersOf("bench.check.\\w*Runner.run\\("));
        assertEquals(Set.of("bench.check.Checks"), usersOf("bench.check.SeedRun."));
        assertEquals(Set.of("bench.check.Checks", "bench.search.Search"), usersOf("bench.run.Seeds."));
        assertEquals(Set.of("bench.plan.Planner"), usersOf("bench.plan.(DefaultSeeds.|(StressRuns|RunSeries).<init>)"));
    }

    @Test
    void nothingElseStartsARunExceptToRepeatOne() {
        var expected = new TreeSet<>(
                List.of("bench.check.SimulatedRunner", "bench.check.ProcessRunner", "broker.check.BrokerRun"));
        expected.addAll(List.of("bench.search.Case", "bench.search.Scripts", "bench.search.Search"));
        expected.addAll(List.of(
                "bench.check.Replay",
                "bench.check.TracedRun",
                "bench.debug.ReplayJvm",
                "bench.explain.experiment.Replays",
                "bench.regression.Reproduction"));
        assertEquals(expected, usersOf("bench.run.(Simulation|ProcessRun|ExternalRun|Preview).(run|explore|un)"));
    }

    @Test
    void thePipelineAloneSearchesAndExplains() {
        assertEquals(Set.of("bench.check.SearchCheck"), usersOf("bench.search.Search.run\\("));
        assertEquals(Set.of("bench.check.Explanations"), usersOf("bench.explain.\\w*Investigation.investigate"));
    }

    /** A constructor of {@code Trial} does it for users' code only, and the debugger's JVM gets its options by pipe. */
    @Test
    void workloadsAreLookedUpByNameOnlyForACommandLine() {
        assertEquals(
                Set.of("bench.run.Arguments", "cli.JudgeCommand", "bench.run.Trial", "bench.debug.RecordStreams"),
                usersOf("bench.workload.Workloads.named|bench.run.Trial.<init>\\(bench.workload.Options"));
    }
}
