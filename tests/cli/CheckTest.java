package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import node.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code check} prints and exits with. */
final class CheckTest {
    private static final String WRONG_ECHO = "tests/gallery/nodes/1-short-buffer.java";

    @TempDir
    private Path folder;

    @Test
    void aLineTellsSeedsOperationsMessagesAndTime() {
        var line = Check.shortly("3a").tableLines().getLast();
        var shape =
                "3a +pass +1 +\\d+ +\\d+\\.\\d\\d +\\d+\\.\\d\\d +p50 \\d+ +p95 \\d+ +p99 \\d+ +max \\d+ +\\d+\\.\\d";
        assertTrue(line.matches(shape), line);
    }

    @Test
    void passesSayOnceWhatTheyLeftOut() {
        assertEquals(
                List.of("    left out: the small runs and the rest of a plain check. To get them, remove --rate,"
                        + " --seed"),
                Check.line("check 1 3a --seed 1 --rate 5").linesWith("left out"));
        Check.line("check challenges/1.java").passes().omits("left out");
    }

    @Test
    void anOmissionInOnlySomeRowsNamesThem() {
        assertEquals(
                List.of("    left out: the small runs and the rest of a plain check. To get them, remove --seed."
                        + " This applies only to these rows: 1"),
                Check.line("check " + WRONG_ECHO + " 1 --seed 1").linesWith("left out"));
    }

    @Test
    void aLineTellsTheLag() {
        var line = Check.shortly("5a").tableLines().getLast();
        assertTrue(line.matches("5a +pass .* max lag \\d+ +\\d+\\.\\d"), line);
    }

    @Test
    void columnsStandBelowTheirNames() {
        var lines = Check.line("check 1 3a --seeds 1 --time-limit 2").tableLines();
        assertEquals(3, lines.size());
        assertContains(lines.getFirst(), "verdict", "msgs/op");
        int end = lines.getFirst().indexOf("operations") + "operations".length();
        for (var line : lines.subList(1, 3))
            assertTrue(line.substring(0, end).matches(".*\\d") && line.charAt(end) == ' ', line);
    }

    @Test
    void aKeptCommandHasItsWordsAsAShellNeedsThem() throws IOException {
        var file = folder.resolve("a table.txt");
        Check.run("check", "3c", "--seeds", "1", "--nemesis", "", "--text=" + file)
                .passes();
        var command = Files.readAllLines(file).getFirst();
        assertEquals("$ ./jbang check 3c --seeds 1 --nemesis ''", command);
    }

    /** So a page can show it, and whoever runs it again gets the same bytes. */
    @Test
    void aTableThatIsKeptHasItsCommandAndNoTimeOfThisMachine() throws IOException {
        var file = folder.resolve("kept.txt");
        var check = Check.run("check", "1", "3a", "--seeds", "1", "--text", file.toString(), "--time-limit", "2");
        check.passes();
        var kept = Files.readAllLines(file);
        var command = "\\$ \\./jbang check 1 3a --seeds 1 --time-limit 2";
        assertTrue(kept.getFirst().matches(command), kept.getFirst());
        assertEquals(
                check.tableLines().stream()
                        .map(line -> line.replaceFirst(" +(time \\(s\\)|\\d+\\.\\d)$", ""))
                        .toList(),
                kept.subList(1, kept.size()));
        Check.line("check 1 --search --text", file).isRefusedWith("--text", "--search");
    }

    /** With this seed 6b's run under partitions meets none. Its other run does not make up for that. */
    @Test
    void aRunThatShowsNothingLeavesItsStageUnproved() {
        Check.line("check 6b --seed 2 --time-limit 5 --rate 50")
                .exitsWith(ExitCodes.VACUOUS, "6b     vacuous", "had no partition");
    }

    /** The stage's own partitions are not what the user wants to see. */
    @Test
    void butItCanCrash() {
        var check = Check.line("check 4 --seed 1 --node-count 1 --faults crash");
        check.omits("partition");
        assertNotEquals(ExitCodes.VACUOUS, check.exit(), check.out());
    }

    @Test
    void theReplayFailsAgain() {
        var first = Check.run("check", WRONG_ECHO, "--seeds", "3", "--time-limit", "2");
        var again = Check.line(first.replay());
        again.failsWith("mismatch");
        assertEquals(sentence(first), sentence(again));
    }

    private static String sentence(Check check) {
        var told = Pattern.compile("mismatch \\(\\d+\\): (.*)").matcher(check.out());
        assertTrue(told.find(), check.out());
        return told.group(1);
    }

    @Test
    void theReplayCanBePastedWhateverTheFilesName() throws IOException {
        var odd = Files.createDirectory(folder.resolve("it's a folder"));
        var file = Files.copy(Path.of(WRONG_ECHO), odd.resolve("1-copy.java"));
        Check.shortly(file.toString())
                .failsWith("./jbang check '" + file.toString().replace("'", "'\\''") + "' --time-limit 2 --seed 1");
    }

    @Test
    void oneFailureAmongPassesIsAFailure() {
        assertEquals(ExitCodes.FAIL, Check.shortly(WRONG_ECHO, "1").exit());
        assertEquals(ExitCodes.FAIL, Check.shortly("1", WRONG_ECHO).exit());
    }

    @Test
    void whatShowsNothingIsNoPass() {
        var check = Check.shortly("1", "--rate", "0");
        check.exitsWith(ExitCodes.VACUOUS, "seed 1 was vacuous: no echo request was sent");
        var line = check.lines().get(1);
        assertTrue(line.matches("1 +vacuous +1 +0 +\\d+\\.\\d"), line); // seeds, operations, seconds
    }

    /** As in Maelstrom: nothing is asked for as long as the time limit says, and then the final reads come. */
    @Test
    void aRateOfNothingLetsTimePass() throws IOException {
        var history = folder.resolve("history");
        Check.line("check 3a --seed 1 --rate 0 --time-limit 7 --history", history);
        var first = Json.MAPPER.readTree(Files.readAllLines(history).getFirst());
        assertEquals("read", first.get("f").stringValue());
        assertEquals(17, first.get("time").longValue() / 1_000_000_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {".5", "0", "0.99", "1", "1.0", "total"})
    void anAvailabilityIsAnyFraction(String fraction) {
        Check.shortly("1", "--availability", fraction).passes();
    }

    @Test
    void askingForAvailabilityKeepsTheTask() {
        Check.line("check 5a-commits-to-nowhere --seed 1 --time-limit 3 --availability 0.9 --no-story")
                .failsWith("committed-offset");
    }

    @Test
    void aFailureOutweighsARunThatShowsNothing() throws IOException {
        var silent = Check.source(
                folder,
                "3a-silent.java",
                Files.readString(Path.of("challenges/3a.java")).replace("seen.add(request.message());", ""));
        Check.shortly(silent.toString()).failsWith("lost (");
    }

    /** What else cuts links does not make up for Jepsen's nemesis, which was asked for. */
    @Test
    void anotherFaultsCutIsNoPartition() {
        Check.line("check 2 --seed 2 --time-limit 0.1 --faults one-way")
                .exitsWith(ExitCodes.VACUOUS, "had no partition");
    }

    @Test
    void aPartitionThatCutNobodyShowsNothing() {
        var check = Check.line("check 2 --seeds 3 --time-limit 0.1 --node-count 1");
        assertEquals(ExitCodes.VACUOUS, check.exit());
        assertTrue(check.out().endsWith("    3 of 3 seeds had no partition\n"), check.out());
    }

    /** In some of these runs the only operation of a kind meets a node that the bench holds still. */
    @Test
    void aPausedNodeOwesNoAnswer() {
        Check.line("check 3a --faults pause --rate 0.1 --time-limit 10 --seeds 100")
                .passes();
    }

    @Test
    void helpShowsTheUsualOptionsAndNamesTheReferenceForTheRest() throws IOException {
        var help = Check.run("check", "--help");
        help.passes();
        assertContains(help.out(), "--faults=", "--bin=", "docs/commands.adoc");
        assertFalse(help.out().contains("--log-net-send"), help.out());

        String reference = Files.readString(Path.of("docs/commands.adoc"));
        var command = Bench.commandLine(List.of()).getSubcommands().get("check");
        for (var option : command.getCommandSpec().options()) {
            boolean isListed = reference.contains(option.longestName());
            assertTrue(option.hidden() || option.versionHelp() || isListed, option::longestName);
        }
    }

    @Test
    void helpBeginsWithOneScreenForALearner() {
        var screen = Check.run("check", "--help")
                .out()
                .lines()
                .takeWhile(line -> !line.startsWith("More runs"))
                .toList();
        assertTrue(screen.size() <= 24, String.join("\n", screen));
        var examples =
                screen.stream().filter(line -> line.startsWith("  ./jbang ")).toList();
        assertEquals(3, examples.size());
        for (String example : examples) {
            Bench.commandLine(List.of(), "check")
                    .parseArgs(example.replace("  ./jbang ", "").split(" "));
        }
    }

    /** Maelstrom does not look at a read that lists a value twice. */
    @Test
    void aBrokenRuleFailsUnlessMaelstromsVerdictIsAskedFor() throws IOException {
        var twice = Check.source(
                folder,
                "3a-twice.java",
                Files.readString(Path.of("challenges/3a.java"))
                        .replace(
                                "new ReadOk(seen)",
                                "new ReadOk(java.util.stream.Stream.of(seen, seen)"
                                        + ".<Object>flatMap(java.util.Collection::stream).toList())")
                        .replaceAll("record ReadOk\\(.*?\\)", "record ReadOk(java.util.List<Object> messages)"));
        Check.shortly(twice.toString())
                .failsWith("    duplicated (", "Maelstrom does not detect this")
                .omits("--strict");
        Check.shortly(twice.toString(), "--official")
                .passesWith("note: duplicated (", "Without --official, the verdict is fail.");
    }

    @Test
    void whatCouldGiveAnotherRunIsANote() throws IOException {
        var node = Check.echoNode(folder, "System.identityHashCode(m); System.getenv(); return new EchoOk(m.echo());")
                .toString();
        var told = "hazard (2): the source does something that is unsafe in a node:\n        1-test.java:"
                + Check.HANDLER_LINE
                + " uses an identity hash code, which differs between runs; hash a record, a string or a number"
                + " instead\n"
                + "        1-test.java:"
                + Check.HANDLER_LINE
                + " depends on the machine that it runs on; use a constant, or data from the node's messages\n";
        Check.shortly(node).passesWith("    note: " + told);
        Check strict = Check.shortly(node, "--strict").passesWith("    note: " + told);
        assertEquals(0, strict.linesWith("replay: ").size(), "a line of the source needs no replay");
    }

    @Test
    void aFileOfAnotherNameIsJudgedByTheWorkloadGiven() {
        Check.shortly("tests/gallery/nodes/lin-kv-proxy.java", "-w", "lin-kv", "--concurrency", "2n", "--rate", "50")
                .passes();
    }

    @Test
    void theTraceShowsWhatNodesLog(@TempDir Path folder) throws IOException {
        var node = Check.echoNode(folder, "log(\"asked\"); return new EchoOk(m.echo());");
        var check = Check.run("check", node.toString(), "--seed", "1", "--time-limit", "1", "--trace");
        check.passes();
        var line = "n0 logs: asked (1-test.java:" + Check.HANDLER_LINE + ")";
        assertContains(check.out(), line);
    }

    @Test
    void withoutAStoryAFailureIsOnlyNamed() {
        var told = Check.shortly(WRONG_ECHO);
        told.failsWith(
                "1-short-buffer.java  fail",
                "    mismatch (",
                "✗ mismatch",
                "client c1 at ",
                ": ./jbang check " + WRONG_ECHO);
        Check.shortly(WRONG_ECHO, "--no-story")
                .failsWith("    mismatch (", "replay: ")
                .omits("✗");
    }
}
