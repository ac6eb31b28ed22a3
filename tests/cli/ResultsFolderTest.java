package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.process.ShellNode;
import bench.store.NodeLogs;
import bench.store.Store;
import bench.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import node.Json;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A check of processes leaves its logs, its history and its result in a store. */
class ResultsFolderTest {
    @TempDir
    Path folder;

    private static Check check(Path program, Path store) {
        return Check.line(
                "check 1 --time-limit=0.1 --rate=50 --seeds=2 --jobs=1", "--bin=" + program, "--store=" + store);
    }

    /** The node is correct only the first time that it starts. */
    @Test
    void theFailingRunIsAtTheTopOfTheLatestFolder() throws IOException {
        Path correct = ShellNode.echo(Files.createDirectory(folder.resolve("correct")), "echo first >&2");
        Path node = ShellNode.wrongEcho(
                folder, "mkdir '%s/ran' 2>/dev/null && exec '%s'; echo second >&2".formatted(folder, correct));
        Path store = folder.resolve("my store");

        check(node, store).failsWith("results: " + store.resolve("echo"));

        Path latest = store.resolve("latest");
        assertEquals("second\n", Files.readString(latest.resolve("node-logs/n0.log")));
        assertEquals("first\n", Files.readString(latest.resolve("other-runs/seed-1/node-logs/n0.log")));
        assertEquals(ExitCodes.FAIL, judge(latest.resolve("history.edn")));
        assertEquals(ExitCodes.PASS, judge(latest.resolve("other-runs/seed-1/history.edn")));
        JsonNode result = Json.MAPPER.readTree(latest.resolve("result.json").toFile());
        assertEquals(2, result.get("seed").intValue());
        assertEquals(node.toString(), result.at("/runs/0/file").stringValue());
        assertEquals("*\n", Files.readString(store.resolve(".gitignore")));
    }

    private static int judge(Path history) {
        return Check.run("judge", "echo", history.toString()).exit();
    }

    @Test
    void aStoreThatCannotBeCreatedIsRefusedBeforeAnyRun() throws IOException {
        Path node = ShellNode.echo(folder, ":");

        check(node, node).isRefusedWith("cannot keep the results in " + node + ": it is a file");
    }

    @Test
    void checksThatStartTogetherGetTheirOwnFolders() throws IOException {
        var store = new Store(folder);
        Path first = store.createFolder("echo", Instant.EPOCH);
        Path second = store.createFolder("echo", Instant.EPOCH);

        store.markAsLatest(first);
        Path latest = store.markAsLatest(second);

        assertNotEquals(first, second);
        assertTrue(Files.isSameFile(second, latest));
        assertTrue(Files.isSameFile(second, folder.resolve("echo/latest")));
        assertTrue(Files.isDirectory(first));
    }

    @Test
    void theUsersFilesAreNeitherReplacedNorHiddenFromGit() throws IOException {
        Path own = Files.writeString(folder.resolve("latest"), "mine");
        var store = new Store(folder);
        Path results = store.createFolder("echo", Instant.EPOCH);

        assertEquals(results, store.markAsLatest(results));
        assertEquals("mine", Files.readString(own));
        assertFalse(Files.exists(folder.resolve(".gitignore")));
        assertTrue(Files.exists(results.resolve(".gitignore")));
    }

    @Test
    void anEndlessLogIsCutAndSaysSo() throws IOException {
        try (var logs = new NodeLogs(folder, List.of("n0"), 8, Assertions::fail)) {
            List.of("one", "two", "three", "four").forEach(line -> logs.logged("n0", line));
        }

        assertEquals(
                List.of("one", "two", "(The judge keeps only the first 8 bytes of a log.)"),
                Files.readAllLines(folder.resolve("n0.log")));
    }
}
