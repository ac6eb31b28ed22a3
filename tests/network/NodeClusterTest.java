package network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import node.Json;
import node.RpcError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testing.CommandResult;
import testing.FullRun;
import testing.RealTime;
import tools.jackson.databind.JsonNode;

@RealTime
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NodeClusterTest {
    private static final String READ = "{\"type\":\"read\",\"key\":1}";

    private static final String STORE_OF_FORMAT_1 = """
        key-value store, format 1
        4dd18cf0{"key":"[\\"seq-kv\\",\\"n0\\"]","value":{"sum":100,"write_id":"78acd195d490de12"}}
        """;

    @TempDir
    Path folder;

    @Test
    void raftKeepsAValueWhenAllNodesAreKilled() throws IOException {
        try (var cluster = new RunningCluster(folder.resolve("my data"), "8d")) {
            cluster.callUntilServed(0, "{\"type\":\"write\",\"key\":1,\"value\":0}");
            String curl = cluster.printed().stream()
                    .filter(line -> line.contains("curl"))
                    .findFirst()
                    .orElseThrow();
            assertFalse(curl.contains("--retry"), curl);
            assertShowsTheLeader(cluster);
            CommandResult.of(List.of("sh", "-c", curl)).assertSucceedsWith("{\"type\":\"write_ok\"}");

            cluster.killAndAwaitRestart(List.of("n0", "n1", "n2"));

            assertEquals(
                    "{\"type\":\"read_ok\",\"value\":1}",
                    cluster.callUntilServed(1, READ).toString());
            assertRefusesBadRequests(cluster);
            assertContains(String.join("\n", cluster.printed()), "--requests", "keeps what it has stored on its disk.");
            cluster.stop();
        }
    }

    private void assertShowsTheLeader(RunningCluster cluster) throws IOException {
        String leader = cluster.awaitLine(": role is now leader").substring(0, 2);
        assertContains(Files.readString(folder.resolve("my data/logs/" + leader + ".log")), "role is now leader");
        int node = cluster.names().indexOf(leader);
        JsonNode status = Json.MAPPER.readTree(
                cluster.send(cluster.request(node, "").GET()).body());
        assertEquals(leader, status.get("name").stringValue());
        assertTrue(status.get("labels").has("role"), status::toString);
        assertEquals(2, status.get("peers").size(), status::toString);
    }

    @Test
    void aStoreWhoseDiskFailsExitsAndReturns() throws IOException {
        try (var cluster = new RunningCluster(folder, "4", "--node-count=1")) {
            assertContains(String.join("\n", cluster.printed()), "keeps what it has stored in the store.");
            cluster.callUntilServed(0, "{\"type\":\"add\",\"delta\":10}");
            for (long delta : List.of(-7L, Long.MAX_VALUE)) {
                assertRefusal(
                        400,
                        "only grow",
                        cluster.send(cluster.request(0, "{\"type\":\"add\",\"delta\":" + delta + "}")));
            }
            Path folderOfStore = folder.resolve("node=store");
            Files.move(folderOfStore, folder.resolve("moved"));

            cluster.awaitLine("store: fatal: cannot ");
            assertContains(cluster.awaitLine("store cannot start"), "is not the disk that store had");
            Files.move(folder.resolve("moved"), folderOfStore);
            cluster.awaitRestart(List.of("store"));

            cluster.callUntilServed(0, "{\"type\":\"add\",\"delta\":5}");
            assertEquals(15, cluster.call(0, "{\"type\":\"read\"}").get("value").intValue());
        }
    }

    @Test
    @FullRun
    void aDirectoryOfFormat1Opens() throws IOException {
        Files.writeString(folder.resolve(".cluster"), "format 1: 4 with --node-count 1\n");
        Files.writeString(folder.resolve(".format"), "2\n");
        Files.createDirectory(folder.resolve("node=n0"));
        Files.writeString(Files.createDirectory(folder.resolve("node=store")).resolve("store.wal"), STORE_OF_FORMAT_1);
        try (var cluster = new RunningCluster(folder, "4", "--node-count=1")) {
            cluster.callUntilServed(0, "{\"type\":\"add\",\"delta\":1}");
            assertEquals(
                    101, cluster.call(0, "{\"type\":\"read\"}").get("value").intValue());
        }
    }

    @Test
    @FullRun
    void aReplacementTakesOverFromANodeThatHasLostItsMachine() throws IOException {
        int port = FreePorts.block();
        try (var first = new RunningCluster(port, folder.resolve("0"), "8e", "--id=n0");
                var third = new RunningCluster(port, folder.resolve("2"), "8e", "--id=n2")) {
            assertRefusal(503, "It waits for n1", first.send(first.request(0, READ)));
            try (var second = new RunningCluster(port, folder.resolve("1"), "8e", "--id=n1")) {
                second.callUntilServed(1, "{\"type\":\"write\",\"key\":1,\"value\":7}");
            }
            try (var stranger = new RunningCluster(port, folder.resolve("new"), "8e", "--id=n1")) {
                assertContains(stranger.awaitLine("with another disk"), "--id n1b");
                third.awaitLine("cannot reach n1");
                assertRefusal(503, "--id n1b", stranger.send(stranger.request(1, READ)));
            }
            try (var replacement = new RunningCluster(port, folder.resolve("new"), "8e", "--id=n1b")) {
                first.callUntilServed(0, "{\"type\":\"remove_member\",\"node\":\"n1\"}");
                first.callUntilServed(0, "{\"type\":\"add_member\",\"node\":\"n1b\"}");
                first.stop();
                assertEquals(
                        7, replacement.callUntilServed(1, READ).get("value").intValue());
            }
        }
    }

    @Test
    @FullRun
    void aNodeWhoseLogWasEmptiedDoesNotStart() throws IOException {
        try (var cluster = new RunningCluster(folder, "8e", "--node-count=1")) {
            cluster.callUntilServed(0, "{\"type\":\"write\",\"key\":1,\"value\":7}");
            cluster.stop();
        }
        Path log = Files.writeString(folder.resolve("node=n0/raft.wal"), "");

        var failure =
                assertThrows(AssertionError.class, () -> new RunningCluster(folder, "8e", "--node-count=1").close());

        assertContains(failure.getMessage(), log + " has been emptied", "--id n0b");
        assertEquals(0, Files.size(log));
    }

    @Test
    @FullRun
    void aClusterThatHasShrunkAdmitsAReplacement() throws IOException {
        String file = Files.writeString(folder.resolve("Shrunk.java"), """
            import java.util.List;
            import node.*;

            class Shrunk extends Node {
                record AddMember() implements Request<Members> {}
                record RaftMembers() implements Request<Members> {}
                record Members(List<String> members) {}
                final Disk disk = new Disk(this);

                Shrunk() {
                    on(AddMember.class, _ -> new Members(List.of(id())));
                    on(RaftMembers.class, _ -> new Members(List.of("n0")));
                }
            }
            """).toString();
        int port = FreePorts.block();
        try (var _ = new RunningCluster(port, folder.resolve("0"), file, "--id=n0");
                var replacement = new RunningCluster(port, folder.resolve("1"), file, "--id=n1b")) {
            assertContains(
                    replacement.callUntilServed(1, "{\"type\":\"add_member\"}").toString(), "n1b");
        }
    }

    private RunningCluster faultyNode() throws IOException {
        Path file = Files.writeString(folder.resolve("Faulty.java"), """
            import node.*;

            class Faulty extends Node {
                record Spin() implements Request<Done> {}
                record Stop() implements Request<Done> {}
                record Done() {}

                Faulty() {
                    on(Stop.class, _ -> { throw new FatalError("this replica differs"); });
                    on(Spin.class, _ -> {
                        new SimulatorHints(this).label("applying", "spin");
                        while (true) {}
                    });
                }
            }
            """);
        return new RunningCluster(folder.resolve("data"), file.toString(), "--node-count=1", "--id=n0");
    }

    @Test
    @FullRun
    void anEndlessHandlerIsNamedOnTheTerminalAndInTheLog() throws IOException {
        try (var cluster = faultyNode()) {
            assertThrows(RpcError.class, () -> cluster.call(0, "{\"type\":\"spin\"}"));

            assertContains(cluster.awaitLine("n0: a handler has not returned"), "applying=spin");
            assertContains(cluster.awaitLine("n0: "), "Faulty.java:12");
            assertContains(Files.readString(folder.resolve("data/logs/n0.log")), "applying=spin", "Faulty.java:12");
        }
    }

    @Test
    @FullRun
    void aNodeStaysStoppedAfterItsSecondFatalError() throws IOException {
        try (var cluster = faultyNode()) {
            for (String consequence : List.of("n0 has restarted", "n0 stays stopped")) {
                assertThrows(RpcError.class, () -> cluster.call(0, "{\"type\":\"stop\"}"));
                cluster.awaitLine("n0: fatal: this replica differs");
                cluster.awaitLine(consequence);
            }
            cluster.awaitLine("All processes have stopped");
        }
    }

    @Test
    @FullRun
    void aShardCanBeMoved() throws IOException {
        try (var cluster = new RunningCluster(folder, "9b", "--node-count=1")) {
            JsonNode reply = cluster.callUntilServed(0, "{\"type\":\"move_shard\",\"shard\":0,\"group\":0}");
            assertEquals("move_shard_ok", reply.get("type").stringValue());
        }
    }

    @Test
    @FullRun
    void aNodeWithoutADiskPromisesNothing() throws IOException {
        try (var cluster = new RunningCluster(folder, "6c", "--node-count=1")) {
            assertContains(String.join("\n", cluster.printed()), "loses all data");
        }
    }

    @Test
    @FullRun
    void aStartThatFailsSaysWhy() throws IOException {
        Path file = Files.writeString(folder.resolve("Broken.java"), """
            class Broken extends node.Node {
                Broken() {
                    throw new IllegalStateException("no licence");
                }
            }
            """);
        assertContains(failedStart(file.toString()), "Broken threw java.lang.IllegalStateException: no licence");
        assertContains(failedStart("5c", "--etcd=http://127.0.0.1:" + FreePorts.block()), "Start etcd");
    }

    private String failedStart(String... arguments) throws IOException {
        Path directory = Files.createTempDirectory(folder, "data");
        return assertThrows(AssertionError.class, () -> new RunningCluster(directory, arguments).close())
                .getMessage();
    }

    private static void assertRefusesBadRequests(RunningCluster cluster) {
        assertRefusal(403, "web page", cluster.send(cluster.request(0, READ).header("Origin", "null")));
        assertRefusal(405, "POST", cluster.send(cluster.request(0, "").DELETE()));
        assertRefusal(400, "not JSON", cluster.send(cluster.request(0, "{")));
        assertRefusal(400, "JSON object", cluster.send(cluster.request(0, "[]")));
        assertRefusal(400, "\"code\":12", cluster.send(cluster.request(0, "{\"type\":\"read\"}")));
        assertRefusal(413, "at most", cluster.send(cluster.request(0, " ".repeat(3 * ClientServer.MAX_BODY_BYTES))));
        String longerInAscii = READ.replace("1", '"' + "é".repeat(ClientServer.MAX_BODY_BYTES / 4) + '"');
        assertRefusal(413, "non-ASCII", cluster.send(cluster.request(0, longerInAscii)));
        for (String type : List.of("init", "request_vote", "append_entries", "forward", "read_ok")) {
            String body = "{\"type\":\"" + type + "\",\"in_reply_to\":1}";
            assertRefusal(400, "[cas, read, status, write]", cluster.send(cluster.request(0, body)));
        }
    }

    private static void assertRefusal(int status, String text, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), response::body);
        assertContains(response.body(), text);
    }

    @Test
    @FullRun
    void theLargestSendsDoNotBlockTheLogOnEtcd() throws IOException {
        String send = "{\"type\":\"send\",\"key\":\"k\",\"msg\":\"%s\"}";
        int longest = ClientServer.MAX_BODY_BYTES - send.formatted("").length();
        int fillsASlot = 249_000;
        try (var etcd = new Etcd(folder);
                var cluster = new RunningCluster(folder.resolve("5c"), "5c", "--node-count=1", "--etcd=" + etcd.url());
                var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<JsonNode>> replies = Stream.generate(() -> send.formatted("a".repeat(fillsASlot)))
                    .limit(4)
                    .map(body -> CompletableFuture.supplyAsync(() -> cluster.callUntilServed(0, body), clients))
                    .toList();
            replies.forEach(CompletableFuture::join);
            assertRefusal(400, "too large", cluster.send(cluster.request(0, send.formatted("a".repeat(longest)))));

            JsonNode reply = cluster.callUntilServed(0, send.formatted("tea"));
            assertTrue(reply.get("offset").intValue() >= replies.size(), reply::toString);
        }
    }

    @Test
    @FullRun
    void aFileWithoutAStageOrAMainMethodRuns() throws IOException {
        Path file = Files.writeString(folder.resolve("Greeter.java"), """
            import kv.*;
            import node.*;

            class Greeter extends Node {
                record Greet(String name) implements Request<GreetOk> {}
                record GreetOk(String text) {}
                record Inner() implements Request<GreetOk> {}
                record Hang() implements Request<GreetOk> {}
                record Refuse(int code) implements Request<GreetOk> {}

                Greeter() {
                    var linearizable = new Kv<>(this, Kv.LIN, String.class);
                    var sequential = new Kv<>(this, Kv.SEQ, String.class);
                    on(Greet.class, greet -> {
                        linearizable.write("name", greet.name());
                        sequential.write("name", "another key");
                        return rpc(id(), new Inner());
                    });
                    on(Inner.class, _ -> new GreetOk(linearizable.read("name").get() + new Tso(this).next()));
                    on(Hang.class, _ -> this.<GreetOk>promise().get());
                    on(Refuse.class, refuse -> { throw new RpcError(refuse.code(), "no"); });
                }
            }
            """, UTF_8);
        try (var cluster = new RunningCluster(folder.resolve("data"), file.toString(), "--node-count=1")) {
            assertTrue(cluster.printed().contains("Clients can POST these types of request: greet, hang, refuse"));
            String text = cluster.callUntilServed(0, "{\"type\":\"greet\",\"name\":\"Zoë\"}")
                    .get("text")
                    .stringValue();
            assertTrue(text.matches("Zoë\\d+"), text);
            assertRefusal(504, "\"code\":0", cluster.send(cluster.request(0, "{\"type\":\"hang\"}")));
            for (int[] row : new int[][] {{11, 503}, {13, 500}, {20, 404}, {22, 409}, {1000, 500}}) {
                String body = "{\"type\":\"refuse\",\"code\":" + row[0] + "}";
                assertRefusal(row[1], "\"code\":" + row[0], cluster.send(cluster.request(0, body)));
            }
        }
    }
}
