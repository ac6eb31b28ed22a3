package broker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.Checks;
import bench.report.html.ReportPage;
import bench.run.Outcome;
import bench.run.Verdict;
import bench.support.ExitCodes;
import bench.support.Folders;
import broker.Broker;
import broker.EarlyAcknowledgement;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import node.Json;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import testing.CommandResult;
import testing.FullRun;
import testing.Jvm;
import testing.Matrix;
import testing.RealTime;

/** Judges real brokers. */
@RealTime
@DisabledOnOs(OS.WINDOWS)
@Order(1)
final class BrokerCheckTest {
    @TempDir
    private Path folder;

    /** A value of {@code --faults}, and the faults that the verdict must then report. */
    private record Faults(String option, List<String> reported) {
        static final Faults SLICE = new Faults("kill,partition", List.of("kill", "partition"));
        static final Faults ALL = new Faults(
                "all",
                List.of(
                        "whole-cluster kill",
                        "partition",
                        "connection reset",
                        "disk stall",
                        "wipe",
                        "damaged replica"));
    }

    /** The first round completes on any machine, and the long interval lets the clients get going before it. */
    @Test
    @Tag(RealTime.ALONE)
    void theBrokerPassesUnderFaults() throws IOException {
        var json = folder.resolve("result.json");
        var history = folder.resolve("history.edn");
        Faults faults = Matrix.isFullRun() ? Faults.ALL : Faults.SLICE;
        var check = Check.line(
                "check 7 --strict --time-limit=30 --nemesis-interval=8",
                "--faults=" + faults.option(),
                "--json=" + json,
                "--report=" + folder.resolve("report.html"),
                "--history=" + history);
        assertEquals(ExitCodes.PASS, check.exit(), check::toString);
        faults.reported()
                .forEach(fault -> assertTrue(check.out().matches("(?s).* [1-9] " + fault + ".*"), check::toString));

        var result = Json.MAPPER.readTree(json).path("runs").path(0);
        assertEquals("pass", result.path("verdict").asString());
        assertTrue(result.path("msgs_per_op").isNull(), result::toString);

        var report = Json.MAPPER.readTree(ReportPage.dataIn(Files.readString(folder.resolve("report.html"))));
        int reopenedClients = 12; // The report leaves out the "crash" before each client's final polls.
        assertEquals(
                result.path("ops").asInt() - reopenedClients,
                report.path("operations").size());

        Check.run("judge", "kafka", history.toString()).exitsWith(ExitCodes.PASS);
    }

    /** Uses the launcher, whose judge does not have Kafka's library on its class path. */
    @Test
    @Tag(RealTime.ALONE)
    @FullRun
    void theBrokerPassesWithKafkasJavaClient() throws IOException {
        var command = new ProcessBuilder(
                "./jbang",
                "check",
                "7",
                "--client=kafka",
                "--faults=kill,partition",
                "--strict",
                "--time-limit=15",
                "--rate=50");
        String output = CommandResult.of(command).assertSucceedsWith();
        assertTrue(output.matches("(?s).*\n7 +pass .* during [1-9][0-9]* kill.* partition.*"), output);
    }

    @Test
    @Tag(RealTime.ALONE)
    @FullRun
    void aBrokerThatAcknowledgesBeforeReplicatingFails() throws IOException {
        var command = Jvm.command(EarlyAcknowledgement.class);
        var outcome = judge(BrokerProgram.of(command), "--time-limit", "12", "--nemesis-interval", "2");
        assertTrue(outcome.failsFor("unseen"), outcome.opinion()::toString);

        var kept = keptFolder(outcome);
        assertTrue(Files.readString(kept.resolve("nemesis.log")).contains("kill n"));
        assertTrue(Files.readString(kept.resolve("n0.log")).contains("n0 is ready"));
        Check.run("judge", "kafka", kept.resolve("history.edn").toString()).exitsWith(ExitCodes.FAIL);
        Folders.delete(kept);
    }

    @Test
    @Tag(RealTime.ALONE)
    @FullRun
    void aRunWithoutFaultsIsVacuous() {
        var program = BrokerProgram.of(Jvm.command(Broker.class));
        var outcome = judge(program, "--time-limit", "5", "--nemesis-interval", "1000");
        assertEquals(Verdict.VACUOUS, outcome.verdict(), outcome.opinion()::toString);
        assertEquals(BrokerRun.NO_FAULT, outcome.opinion().vacuous());
    }

    @Test
    void aBrokerThatDoesNotStartIsANodeFailure() throws IOException {
        var outcome = judge(BrokerProgram.of(List.of("/bin/sh", "-c", "echo the disk is full; exit 1")));
        assertEquals(Outcome.NODE_FAILURE, outcome.gravest().type());
        assertEquals(
                "n0 exited with code 1: the disk is full", outcome.gravest().text());
        Folders.delete(keptFolder(outcome));
    }

    @Test
    @FullRun
    void recordsSurviveTheCrashOfEachBroker() {
        var check = Check.run("durability", "--records=20000");
        assertEquals(ExitCodes.PASS, check.exit(), check::toString);
        Stream.of("killed n0", "killed n1", "killed n2", "read back 20,000 of 20,000 acknowledged records")
                .forEach(line -> assertTrue(check.out().contains(line), check::toString));
        check.omits("fail");
    }

    private static Outcome judge(BrokerProgram program, String... options) {
        return Checks.run(BrokerCheck.of(() -> program, List.of(options)))
                .measured()
                .getFirst();
    }

    private static Path keptFolder(Outcome outcome) {
        return Path.of(outcome.log().getFirst().split(": ", 2)[1]);
    }
}
