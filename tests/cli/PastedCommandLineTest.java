package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.process.ShellNode;
import bench.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What follows {@code maelstrom test} works after {@code check}. */
class PastedCommandLineTest {
    @TempDir
    Path folder;

    private Check check(Path program, String... more) {
        return Check.run(
                List.of("check", "-w", "echo", "--bin", program.toString(), "--time-limit", "0.1", "--rate", "50"),
                more);
    }

    @Test
    void argumentsReachTheProgramAsTypedAndAreInTheReplay() throws IOException {
        Path file = Files.writeString(folder.resolve("words"), "one two");
        Path node = ShellNode.wrongEcho(folder, "printf '<%s>' \"$@\" >&2; echo >&2");

        Check check = check(node, "--nodes=n1", "--log-stderr", "bare", "--", "--seed", "a b", "@" + file);

        check.failsWith(
                "[seed 1] n1: <bare><--seed><a b><@" + file + ">",
                "--bin " + node + " --bin-arg bare --bin-arg --seed --bin-arg 'a b'",
                "--nodes n1",
                "a replay of processes is not exact");
    }

    @Test
    void anArgumentInAReplayMayLookLikeAnOption() throws IOException {
        Path node = ShellNode.echo(folder, "printf '<%s>' \"$@\" >&2; echo >&2");

        check(node, "--bin-arg", "--seed", "--bin-arg", "--", "-n", "a", "--log-stderr", "--seed", "3")
                .passesWith("[seed 3] a: <--seed><-->");
    }

    @Test
    void theLogOptionsPrintEveryRunAndNoEscapeSequence() throws IOException {
        Path node = ShellNode.echo(folder, "printf '\\033[2J\\n' >&2");

        Check check = check(node, "--nodes=n1", "--test-count=2", "--log-stderr", "--log-net-send", "--log-net-recv");

        check.passesWith("[seed 1] n1: \\u001b[2J", "[seed 2] n1: ", "[seed 2] send #0 {", "[seed 2] recv #0 {");
        assertTrue(check.out().matches("(?s).* pass +2 .*"), check::toString);
    }

    @Test
    void testCountStopsAtTheFirstFailure() throws IOException {
        Check check = check(ShellNode.wrongEcho(folder, ":"), "--nodes=n1", "--test-count=1000", "--jobs=1");

        assertTrue(check.out().matches("(?s).* fail +1 .*"), check::toString);
    }

    /** No node answers init until the nodes of all three seeds have started. */
    @Test
    void seedsRunSideBySide() throws IOException {
        Path started = Files.createDirectory(folder.resolve("started"));
        Path node = ShellNode.echo(
                folder, "cd '%s'; : >$$; until set -- *; [ $# = 3 ]; do sleep 0.01; done".formatted(started));

        Check check = check(node, "--nodes=n1", "--jobs=3");

        check.passes();
        assertTrue(check.out().matches("(?s).* pass +3 .*"), check::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        --seed=1                          | 'n1','n2','n3','n4','n5']
        --nodes=b,a --node=z              | 'b','a','z']
        --nodes=b,a --node-count=1        | 'n0']
        """)
    void nodesAreNamedAsInMaelstrom(String options, String ids) throws IOException {
        Check check = check(ShellNode.echo(folder, ":"), (options + " --log-net-send").split(" "));

        check.exitsWith(ExitCodes.PASS, "\"node_ids\":[" + ids.replace('\'', '"'));
    }

    @Test
    void aNodesFileMayComeFromWindows() throws IOException {
        Path file = Files.writeString(folder.resolve("my nodes"), "\uFEFFa\r\n\r\nb\r\n");

        Check check = check(ShellNode.echo(folder, ":"), "--nodes-file", file.toString(), "--log-net-send");

        assertContains(check.out(), "\"node_ids\":[\"a\",\"b\"]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --nodes=n1,n1       | two nodes are named n1
        --nodes=../n1       | a node cannot be named "../n1"
        --node=c1           | belong to clients
        --node=lin-kv       | the name of a service
        --nodes-file=none   | --nodes-file none is not a file
        --test-count=0      | --test-count is 0
        --jobs=0            | --jobs is 0
        """)
    void aBadValueIsRefused(String option, String message) {
        check(Path.of("none"), option).isRefusedWith(message);
    }

    @Test
    void optionsWithoutAMeaningHereGetANote() throws IOException {
        Check check = check(
                ShellNode.echo(folder, ":"), "--nodes=n1", "--seed=1", "--no-ssh", "--password=x7", "--topology=line");

        assertEquals(ExitCodes.PASS, check.exit(), check::toString);
        assertContains(check.err(), "note: ignoring --no-ssh, --password:", "note: --topology does not apply to echo");
        assertFalse(check.toString().contains("x7"), check::toString);
    }
}
