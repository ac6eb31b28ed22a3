package network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import node.Node;
import node.ServesClients;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import testing.ForcedFiles;
import testing.Jvm;

class ClusterSetupTest {
    @TempDir
    Path folder;

    private static ClusterOptions options(String... arguments) {
        ClusterOptions options = CommandLine.populateCommand(new ClusterOptions(), arguments);
        options.complete();
        return options;
    }

    private void claim(String program, String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.add("--data-dir=" + folder);
        ClusterDirectory.claim(program, options(all.toArray(String[]::new)));
    }

    private static void assertRefused(String text, Executable action) {
        assertContains(assertThrows(RuntimeException.class, action).getMessage(), text);
    }

    @Test
    void everyDefaultAddressIsLoopback() {
        ClusterOptions options = options();
        assertEquals(
                List.of("127.0.0.1:7946", "127.0.0.1:7947", "127.0.0.1:7948", "127.0.0.1:7945"),
                options.processes().stream()
                        .map(name -> options.peerAddress(name).toString())
                        .toList());
        assertEquals("http://127.0.0.1:8081", options("--peers=a:1,[::1]:2").location("n1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --id=n3                       | one of n0, n1, n2, store
        --peers=a                     | "a" is not HOST:PORT
        --peers=a:1,a:1               | the same address twice
        --peers=a:1 --node-count=2    | one address for each
        --node-count=0                | from 1 to 100
        --port=65535                  | --port must be
        --etcd=localhost:2379         | needs a URL
        --etcd=http://a:1/v3          | a path
        --id=n3b                      | one of n0
        --etcd=http://a:1 --store-address=a:2 | not both
        """)
    void aBadOptionIsNamed(String line, String text) {
        assertRefused(text, () -> options(line.split(" ")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://me:secret@a:1", "http://me:secret^@a:1", "me:secret@a:1", "http://me:1,secret@a:1"})
    void aPasswordIsRefusedAndNotRepeated(String url) {
        String message =
                assertThrows(StartFailure.class, () -> options("--etcd=" + url)).getMessage();
        assertContains(message, "a password");
        assertFalse(message.contains("secret"), message);
    }

    @Test
    void aReplacementHasTheAddressesOfItsOriginal() throws IOException {
        assertEquals("http://127.0.0.1:8081", options("--id=n1b").location("n1b"));
        assertEquals("127.0.0.1:7947", options().peerAddress("n1c").toString());
        Files.createDirectory(folder.resolve("node=n1c"));
        assertEquals("n1c", ClusterDirectory.currentName(folder, "n1"));
        Files.createDirectory(folder.resolve("node=n0"));
        Files.createDirectory(folder.resolve("node=n0b")); // Its start has failed.
        assertEquals("n0", ClusterDirectory.currentName(folder, "n0"));
    }

    @Test
    void aLineThatIsAlreadyWrittenIsSyncedToo() throws Exception {
        Path file = Files.writeString(folder.resolve("identity"), "first\n");
        List<Path> forced = ForcedFiles.during(() -> assertEquals("first", new WriteOnceFile(file).write("second")));
        assertTrue(forced.containsAll(List.of(file, folder)), forced::toString);
    }

    static final class ServiceMain extends Node implements ServesClients {
        @Override
        public List<String> clientRequestTypes() {
            return List.of();
        }

        static void main(String[] arguments) {
            NetworkNode.serve("service", ServiceMain::new, arguments);
        }
    }

    @Test
    void theHelpOfAServiceOffersNoStore() throws IOException {
        String help = Jvm.builder(Jvm.command(ServiceMain.class, "--help"))
                .start()
                .inputReader()
                .readAllAsString();
        assertContains(help, "--peers", "--data-dir");
        assertFalse(help.contains("--etcd") || help.contains("--store-address"), help);
    }

    @Test
    void aDirectoryBelongsToOneProgramAndSize() {
        claim("8d");
        claim("8d");
        assertRefused("8d with --node-count 3, not of 8c", () -> claim("8c"));
        assertRefused("not of 8d with --node-count 5", () -> claim("8d", "--node-count=5"));
    }

    @Test
    void aClusterOnEtcdMayChangeItsMembersButNotItsStore() {
        claim("5c", "--etcd=http://127.0.0.1:1");
        claim("5c", "--etcd=http://127.0.0.1:2");
        assertRefused("5c with --node-count 3 and --etcd, not of", () -> claim("5c"));
    }

    @Test
    void aDirectoryWithOtherFilesIsLeftAlone() throws IOException {
        Path file = Files.writeString(folder.resolve("notes.txt"), "mine");
        assertRefused("files of another program", () -> claim("8d"));
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(file), files.toList());
        }
    }
}
