package bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Runs.events;
import static testing.Runs.trial;
import static testing.Texts.assertContains;

import bench.check.ProcessRunner;
import bench.checker.Anomaly;
import bench.checker.Symptom;
import bench.run.Liveness;
import bench.run.Outcome;
import bench.run.ProcessFaults;
import bench.run.Trial;
import bench.run.Verdict;
import bench.workload.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sim.event.Event;
import sim.fault.Fault;
import testing.Jvm;
import testing.RealTime;
import testing.Runs;

/** Faults, liveness and slow starts, with nodes that are real processes. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProcessFaultsTest {
    @TempDir
    private Path folder;

    private static Outcome ping(List<String> command, String arguments) {
        return Runs.asProcesses(
                command, trial("-w echo --rate 100 " + arguments).with(new Ping.Load()), 1);
    }

    private static List<String> anomalyTypes(Outcome outcome) {
        return outcome.anomalies().stream().map(Anomaly::type).distinct().toList();
    }

    /** @param cases more branches for the script's case statement on the message type */
    private List<String> node(String onEcho, String cases) throws IOException {
        List<String> command = Script.onEcho(folder, onEcho);
        Path file = Path.of(command.getLast());
        Files.writeString(file, Files.readString(file).replace("esac", cases + "\nesac"));
        return command;
    }

    @Test
    void nemesisTakesAListAndKillMeansCrash() {
        Options options = trial("--nemesis partition,kill,pause --faults loss").options();
        assertTrue(options.partition());
        assertEquals(Set.of(Fault.CRASH, Fault.PAUSE), options.nemesisFaults());
        assertEquals(Set.of(Fault.CRASH, Fault.PAUSE, Fault.LOSS), options.faults());
        assertEquals(trial("--faults crash"), trial("--faults kill"));
    }

    @Test
    void allLeavesOutTheFaultsThatOnlyTheSimulatorHas() {
        Trial all = ProcessFaults.restrict(trial("--faults all"), List.of("--faults", "all"));
        assertEquals(
                EnumSet.complementOf(EnumSet.of(Fault.SLOW, Fault.CLOCK, Fault.POWER_LOSS, Fault.CONTENTION)),
                all.options().faults());
        var refusal = assertThrows(
                IllegalArgumentException.class,
                () -> ProcessFaults.restrict(trial("--faults clock"), List.of("--faults", "clock")));
        assertTrue(refusal.getMessage().startsWith("the fault clock works only in the simulator"));
    }

    @Test
    @RealTime
    void aCounterInMemoryRepeatsItsIdsAfterAKill() throws IOException {
        List<String> node = node(":", "generate) n=$((n + 1)); reply generate_ok \",\\\"id\\\":$n\" ;;");
        Trial trial = trial("-w unique-ids --node-count 1 --rate 100 --time-limit 5 --nemesis kill");
        Outcome outcome = Runs.asProcesses(node, trial, 1);
        assertEquals(List.of("duplicated"), anomalyTypes(outcome));
    }

    /** The node exits if any request comes before init, and its peer sends it many. */
    @Test
    @RealTime
    void aRestartedNodeGetsInitFirst() throws IOException {
        String onEcho = "[ -n \"$me\" ] || exit 9; send n0 '\"type\":\"hello\"'; send n1 '\"type\":\"hello\"'; ";
        List<String> node = node(onEcho + Script.ECHO, "hello) [ -n \"$me\" ] || exit 9 ;;");
        Outcome outcome = ping(node, "--node-count 2 --time-limit 5 --nemesis kill,pause --nemesis-interval 0.05");
        assertEquals(List.of(), outcome.anomalies());
        assertEquals(Verdict.PASS, outcome.verdict());
        long inits = events(outcome, Event.Sent.class).stream()
                .filter(sent -> sent.content().type().equals("init_ok"))
                .count();
        assertTrue(inits > 4, "only " + inits + " incarnations");
    }

    @Test
    @RealTime
    void aKillEndsTheOpenRequestWithAnUnknownOutcome() throws IOException {
        Outcome outcome = ping(Script.onEcho(folder, ":"), "--node-count 1 --time-limit 1 --nemesis kill");
        assertEquals(
                "error 13: the judge killed n0 before it replied",
                outcome.history().ops().get(1).error());
        assertTrue(outcome.history().operations().getFirst().isIndefinite());
    }

    @Test
    @RealTime
    void everyNetworkFaultAffectsProcesses() throws IOException {
        String gossip = "send n0 '\"type\":\"hello\"'; send n1 '\"type\":\"hello\"';"
                + " send lin-tso '\"type\":\"ts\",\"msg_id\":1'; ";
        Outcome outcome = ping(
                Script.onEcho(folder, gossip + Script.ECHO),
                "--node-count 2 --time-limit 3 --faults"
                        + " partition,one-way,link,loss,duplication,reordering,service-timeout,spike");
        assertEquals(Verdict.PASS, outcome.verdict(), () -> outcome.opinion().toString());
        Set<Fault> dropping = EnumSet.noneOf(Fault.class);
        events(outcome, Event.Lost.class)
                .forEach(lost -> dropping.add(lost.act().fault()));
        assertTrue(dropping.containsAll(Set.of(Fault.LOSS, Fault.SERVICE_TIMEOUT)), dropping::toString);
        Set<Fault> seen = EnumSet.noneOf(Fault.class);
        events(outcome, Event.Began.class).forEach(began -> seen.add(began.act().fault()));
        events(outcome, Event.Befell.class)
                .forEach(befell -> seen.add(befell.act().fault()));
        assertEquals(EnumSet.range(Fault.PARTITION, Fault.SPIKE), seen);
    }

    @Test
    @RealTime
    void aProcessThatStopsReplyingIsUnresponsiveAndShowsTheEndOfItsLog() throws IOException {
        String onEcho = "n=$((n + 1)); if [ $me = n0 ] || [ $n -le 3 ]; then seq 100 >&2; " + Script.ECHO
                + "; else echo stuck >&2; fi";
        Trial trial = trial("-w echo --node-count 2 --rate 100 --time-limit 2").strict();
        Outcome outcome = Runs.asProcesses(Script.onEcho(folder, onEcho), trial.with(new Ping.Load()), 1);
        assertEquals(Liveness.UNRESPONSIVE, outcome.gravest().type());
        assertContains(outcome.gravest().text(), " at n1 ");
        assertContains(outcome.anomalies().getLast().text(), "n1 stopped replying", "99\n100\nstuck");
    }

    @Test
    @RealTime
    void nodesThatCompeteForCoresAreLateOnABusyMachine() throws IOException {
        int nodes = 3 * Runtime.getRuntime().availableProcessors();
        List<Trial> trials = List.of(trial("-w echo --node-count " + nodes));
        List<String> command = Script.node(folder, "while :; do :; done", Script.ECHO);

        Outcome outcome = ProcessRunner.of(command, List.of(), Optional::empty, trials)
                .run(trials.getFirst(), 1, false)
                .orElseThrow();

        assertEquals(List.of("node failure", "silent nodes", "busy machine"), anomalyTypes(outcome));
        assertEquals(Optional.of(new Symptom.Late()), outcome.gravest().symptom());
    }

    @Test
    @RealTime
    @EnabledOnOs(OS.LINUX)
    void aPausedNodeDoesNotOutliveAKilledJudge() throws IOException, InterruptedException {
        Path pipe = folder.resolve("pipe");
        new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
        String onInit = "{ " + SignalsTest.WRAPPER + "; } > '" + pipe + "'; " + Script.INIT;
        List<String> node = Script.node(folder, onInit, Script.ECHO);
        var options = List.of("-Darguments=--node-count 1 --nemesis pause --nemesis-interval 2");
        Process judge = new ProcessBuilder(Jvm.command(options, EndlessBench.class, node.getFirst(), node.getLast()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            List<Long> family = Stream.of(Files.readString(pipe).strip().split(" "))
                    .map(Long::valueOf)
                    .toList();
            assertFalse(family.stream().anyMatch(SignalsTest::isDead));
            SignalsTest.awaitAll(family, SignalsTest::isStopped);
            judge.destroyForcibly();
            SignalsTest.awaitAll(family, SignalsTest::isDead);
        } finally {
            judge.destroyForcibly();
        }
    }
}
