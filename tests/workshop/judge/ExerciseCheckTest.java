package workshop.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Checks;
import bench.check.Monitor;
import bench.check.Plan;
import bench.check.Runner;
import bench.check.Subject;
import bench.check.Target;
import bench.checker.Anomaly;
import bench.checker.Findings;
import bench.history.History;
import bench.plan.Phase;
import bench.run.Opinion;
import bench.run.Outcome;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

class ExerciseCheckTest {
    private static final String LOG_WITHOUT_COMMITS = """
        import java.util.*;
        import java.util.stream.IntStream;
        import node.*;

        class Forgetful extends Node {
            record Send(String key, int msg) implements Request<SendOk> {}
            record SendOk(int offset) {}
            record Poll(Map<String, Integer> offsets) implements Request<PollOk> {}
            record PollOk(Map<String, List<List<Integer>>> msgs) {}
            record CommitOffsets() implements Request<CommitOffsetsOk> {}
            record CommitOffsetsOk() {}
            record ListCommittedOffsets() implements Request<ListCommittedOffsetsOk> {}
            record ListCommittedOffsetsOk(Map<String, Integer> offsets) {}

            final Map<String, List<Integer>> logs = new TreeMap<>();

            Forgetful() {
                on(Send.class, send -> {
                    var log = logs.computeIfAbsent(send.key(), key -> new ArrayList<>());
                    log.add(send.msg());
                    return new SendOk(log.size() - 1);
                });
                on(Poll.class, poll -> {
                    var found = new TreeMap<String, List<List<Integer>>>();
                    poll.offsets().forEach((key, from) -> {
                        var log = logs.getOrDefault(key, List.of());
                        var offsets = IntStream.range(from, log.size());
                        found.put(key, offsets.mapToObj(i -> List.of(i, log.get(i))).toList());
                    });
                    return new PollOk(found);
                });
                on(CommitOffsets.class, commit -> new CommitOffsetsOk());
                on(ListCommittedOffsets.class, list -> new ListCommittedOffsetsOk(Map.of()));
            }
        }
        """;

    /** Rejects its first requests, so no operation of a short run succeeds. */
    private static final String SLOW_STARTER = """
        import node.*;

        class SlowStarter extends Node {
            record Generate() implements Request<GenerateOk> {}
            record GenerateOk(String id) {}

            int requests;

            SlowStarter() {
                on(Generate.class, request -> {
                    requests++;
                    if (requests < 100) {
                        throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "starting");
                    }
                    return new GenerateOk(id() + "-" + requests);
                });
            }
        }
        """;

    private final List<Step> steps = new CopyOnWriteArrayList<>();

    private ExerciseCheck newCheck() {
        return new ExerciseCheck(event -> steps.add(((JudgeEvent.Progressed) event).step()));
    }

    private Judgement judge(Submission submission) {
        return newCheck().judge(submission);
    }

    private Judgement judge(String stage, String text, String... options) {
        return judge(new Submission(stage, List.of(options), "Node.java", text));
    }

    @Test
    void passSaysWhatWasRunAndKeepsTheLog() {
        Judgement judgement = judge(EchoNodes.submission(EchoNodes.doing("log(\"hello\");")));

        var passed = assertInstanceOf(Judgement.Passed.class, judgement);
        assertTrue(passed.runs().getFirst().startsWith("1 node, 5 operations/s for 10 s: 20 seeds"), passed::toString);
        assertEquals("n0: hello", passed.log().getFirst());
        assertEquals(
                List.of(Step.COMPILE, Step.SMALL_RUN, Step.OFFICIAL_RUN, Step.MORE_SEEDS),
                steps.stream().distinct().toList());
    }

    @Test
    void explainedLogIsThatOfTheShrunkRunWithTimes() {
        var judge = new ExerciseCheck(_ -> {});
        assertTrue(judge.judge(EchoNodes.submission(EchoNodes.WRONG_AND_LOGGING))
                        .log()
                        .size()
                > 1);

        String log = String.join("\n", judge.explain().log().orElseThrow());
        assertTrue(log.matches(" +0\\.\\d ms  n0: handling"), log);
    }

    @Test
    void aFileThatJBangRefusesPassesWithANote() {
        Judgement judgement = judge(EchoNodes.submission("//JAVA 21\n" + EchoNodes.CORRECT));

        assertContains(
                assertInstanceOf(Judgement.Passed.class, judgement).runs().toString(), "Note: jbang run fails");
    }

    @Test
    void aNoteBesideAFailureIsMarkedBeforeItsName() {
        Judgement judgement = judge(EchoNodes.submission("//JAVA 21\n" + EchoNodes.WRONG_AND_LOGGING));

        List<Judgement.Problem> problems =
                assertInstanceOf(Judgement.Failed.class, judgement).problems();
        assertEquals(
                List.of("mismatch", "note: jbang run fails"),
                problems.stream().map(Judgement.Problem::label).toList());
    }

    @Test
    void flawOfTheSourceIsFoundAgainByTheLastFailure() {
        Submission node = EchoNodes.submission(
                EchoNodes.doing("sleep(java.time.Duration.ofNanos(System.identityHashCode(new Object()) % 9999999));"));
        var first = assertInstanceOf(Judgement.Failed.class, judge(node));
        steps.clear();

        Judgement again = newCheck().judge(node, Optional.of(first.seed()));

        assertEquals("not deterministic", first.anomaly());
        assertEquals(first, again);
        assertEquals(List.of(Step.COMPILE, Step.LAST_FAILURE), steps);
    }

    @Test
    void aStaticFieldIsANoteOnAPass() {
        Submission node = EchoNodes.submission(
                EchoNodes.CORRECT.replace("Stage1() {", "static int shared; Stage1() { shared++;"));

        var passed = assertInstanceOf(Judgement.Passed.class, judge(node));

        assertContains(String.join("\n", passed.runs()), "Note: hazard: ", "static field");
    }

    @Test
    void nothingIsSaidOfASmallRunThatShowsWhatItCannotProve() {
        FailedSeed failing = assertInstanceOf(Judgement.Failed.class, judge(EchoNodes.submission(EchoNodes.WRONG)))
                .seed();
        String silent = EchoNodes.doing("sleep(java.time.Duration.ofDays(1));");
        var events = new CopyOnWriteArrayList<JudgeEvent>();

        new ExerciseCheck(events::add).judge(EchoNodes.submission(silent), Optional.of(failing));

        events.removeIf(JudgeEvent.Progressed.class::isInstance);
        assertEquals(List.of(), events);
    }

    @Test
    void fullDiskLeavesTheJvmFitForTheNextSave() {
        String node = EchoNodes.doing("new node.Disk(this).append(\"log\", new byte[2000]);");
        var check = new ExerciseCheck(_ -> {});

        Judgement judgement = check.judge(new Submission("1", List.of("--disk-quota", "1"), "Stage1.java", node));

        assertTrue(judgement.summary().contains("filled its disk"), judgement::summary);
        assertFalse(check.mayHaveDamagedJvm());
        assertEquals(
                List.of("No explanation: the judge does not trace a full disk; see the line above."),
                check.explain().lines());
    }

    @Test
    void faultThatNeverStrikesIsNotAPass() {
        Judgement judgement = judge("1", EchoNodes.CORRECT, "--nemesis", "partition");

        assertEquals("vacuous: no partition separated any nodes", judgement.summary());
    }

    @Test
    @Tag("long")
    void nodeThatListsNoCommittedOffsetFailsTheShortRunAndTheReplayAgrees(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("Forgetful.java"), LOG_WITHOUT_COMMITS);

        Judgement judgement = judge(new Submission("5a", List.of(), file.toString(), LOG_WITHOUT_COMMITS));

        var failed = assertInstanceOf(Judgement.Failed.class, judgement);
        assertEquals(
                List.of("committed-offset-backwards", "committed-offset-unseen"),
                failed.problems().stream().map(Judgement.Problem::anomaly).toList());
        assertEquals(Step.SMALL_RUN, failed.step());
        assertEquals(Step.SMALL_RUN, steps.getLast());
        String arguments = failed.replay().substring(failed.replay().indexOf(" check ") + 1) + " --no-story";
        String replayed = Check.run(arguments.split(" ")).out();
        assertTrue(replayed.contains(failed.problems().getFirst().example()), replayed);
    }

    @Test
    @Tag("long")
    void tooFewSuccessesDoNotFailTheShortRun() {
        Judgement judgement = judge("2", SLOW_STARTER, "--availability", "0", "--rate", "70");

        assertTrue(steps.contains(Step.SMALL_RUN));
        assertInstanceOf(Judgement.Passed.class, judgement, judgement::toString);
    }

    @Test
    @FullRun
    void theReplayOfARaftExercisesOfficialRunIsNotAStressRun() throws SourceProblem {
        Target target = Target.named("8a");
        CheckRequest request =
                ExerciseCheck.request(Subject.simulated(target, NodeSource.read(target.file())), "8a", List.of());
        CheckResult result = Checks.run(Plan.of(request).only(Phase.OFFICIAL_RUNS, 1, false), Monitor.silent());

        String replay = result.replay(result.decisiveRun().orElseThrow());

        assertTrue(replay.endsWith("check 8a --node-count 5 --seed 1"), replay);
    }

    @Test
    void aNodeFailureThatLoadExcusesIsInconclusive() {
        List<Anomaly> late = List.of(Anomaly.warns(Outcome.NODE_FAILURE, 1, "n0 did not reply to init"));
        var opinion = new Opinion(Findings.of(late, "busy"), late, "busy");
        var stats = new Outcome.Stats(0, 0, 0, 0, 0, 0);
        Runner busy =
                (_, seed, _) -> Optional.of(new Outcome(seed, new History<>(List.of()), opinion, stats, List.of()));
        Plan plan = Plan.of(CheckRequest.of(new Subject(Target.named("1"), busy), List.of()));

        assertInstanceOf(Judgement.Inconclusive.class, new ExerciseCheck(_ -> {}).run(plan));
    }
}
