package network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.support.LoopbackServer;
import bench.support.LoopbackServer.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import node.Json;
import node.RpcError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sim.service.LinKvService;
import testing.RealTime;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@RealTime
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class EtcdStoreTest {
    private static final String WRITE = "{'type':'write','key':1,'value':1}";
    private static final String READ = "{'type':'read','key':1}";
    private static final String REQUESTS = """
        {'type':'read','key':'k'}
        {'type':'cas','key':'k','from':1,'to':2}
        {'type':'cas','key':'k','from':1,'to':{'a':1.50,'b':[null,'é']},'create_if_not_exists':true}
        {'type':'read','key':'k'}
        {'type':'cas','key':'k','from':1,'to':2,'create_if_not_exists':true}
        {'type':'cas','key':'k','from':{'b':[null,'é'],'a':1.5},'to':1,'create_if_not_exists':true}
        {'type':'cas','key':'k','from':1.0,'to':2}
        {'type':'cas','key':'k','from':1,'to':null}
        {'type':'read','key':'k'}
        {'type':'write','key':{'x':1,'y':2},'value':12345678901234567890}
        {'type':'read','key':{'y':2,'x':1}}
        {'type':'write','key':1,'value':''}
        {'type':'read','key':'1'}
        """;

    private record Put(byte[] key, byte[] value) {}

    @TempDir
    Path folder;

    private static ObjectNode body(String text) {
        return (ObjectNode) Json.MAPPER.readTree(text.replace('\'', '"'));
    }

    private static EtcdStore connected(Etcd etcd) {
        var store = new EtcdStore(List.of(etcd.url()), "test");
        assertFalse(store.connect(true).isInUse());
        return store;
    }

    private static int codeOf(EtcdStore store, String request) {
        return store.replyTo(body(request)).path("code").asInt(-1);
    }

    @Test
    void anEmptyEtcdAtTheSameAddressGetsNoRequest() throws IOException {
        try (var etcd = new Etcd(folder)) {
            EtcdStore store = connected(etcd);
            etcd.kill();
            Files.move(folder.resolve("etcd"), folder.resolve("lost"));
            etcd.start();
            store.replyTo(body(READ)); // This one may still use a connection to the first etcd.

            for (String request : List.of(READ, WRITE, REQUESTS.lines().toList().get(2), "{'type':'ts'}")) {
                assertContains(store.replyTo(body(request)).toString(), "no longer has this cluster's data");
            }
            assertEquals("", store.connect(false).value());
            connected(etcd); // It is still unused.
        }
    }

    @Test
    void keysFromBeforeIdentitiesAreInUseAndReadable() throws IOException {
        try (var etcd = new Etcd(folder)) {
            byte[] key = "gossip-glomers/1/test/{\"a\":1.5,\"b\":2}".getBytes(UTF_8);
            new EtcdGateway(List.of(etcd.url())).call("kv/put", new Put(key, "7".getBytes(UTF_8)));
            var store = new EtcdStore(List.of(etcd.url()), "test");

            EtcdStore.Identity identity = store.connect(true);

            assertTrue(identity.isInUse() && DiskIdentity.isOfOlderData(identity.value()), identity::toString);
            assertEquals(
                    body("{'type':'read_ok','value':7}"),
                    store.replyTo(body("{'type':'read','key':{'b':2,'a':1.50}}")));
        }
    }

    @Test
    void aFullEtcdRefusesWritesDefinitelyAndServesReads() throws IOException {
        try (var etcd = new Etcd(folder, "--quota-backend-bytes=500000")) {
            EtcdStore store = connected(etcd);
            assertEquals(-1, codeOf(store, WRITE));
            String large = "{'type':'write','key':2,'value':'" + "x".repeat(600_000) + "'}";

            assertEquals(RpcError.CRASH, codeOf(store, large));
            assertEquals(RpcError.ABORT, codeOf(store, large));
            assertEquals(-1, codeOf(store, READ));
            assertTrue(store.connect(true).isInUse());
        }
    }

    /** The mock refuses transactions as a full etcd 3.4.16 does, and each of its keys has the same value. */
    @Test
    void anOlderFullEtcdServesReadsIfItHasTheIdentity() throws IOException {
        var value = new AtomicReference<>("Nw=="); // 7 in Base64
        try (var mock = new LoopbackServer(0)) {
            mock.start(request -> request.getRequestURI().getPath().endsWith("/txn")
                    ? Response.text(429, "{\"code\":8,\"message\":\"etcdserver: mvcc: database space exceeded\"}")
                    : Response.text(
                            200, "{\"header\":{},\"kvs\":[{\"mod_revision\":\"2\",\"value\":\"" + value + "\"}]}"));
            var store = new EtcdStore(List.of(URI.create(mock.url())), "test");
            store.connect(false);
            assertEquals(body("{'type':'read_ok','value':7}"), store.replyTo(body(READ)));

            value.set("OA==");
            assertEquals(RpcError.CRASH, codeOf(store, READ));
        }
    }

    @Test
    void anEtcdWithoutItsGatewayIsExplained() throws IOException {
        try (var mock = new LoopbackServer(0)) {
            mock.start(_ -> Response.text(404, "404 page not found"));
            ObjectNode reply = new EtcdStore(List.of(URI.create(mock.url())), "test").replyTo(body(WRITE));
            assertContains(reply.toString(), "enable-grpc-gateway: true");
        }
    }

    @Test
    void aReplyThatStallsInItsBodyTimesOut() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.ofLiteral(Address.LOOPBACK))) {
            var store = new EtcdStore(List.of(URI.create("http://127.0.0.1:" + server.getLocalPort())), "test");
            var code = CompletableFuture.supplyAsync(() -> codeOf(store, WRITE), Thread::startVirtualThread);
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{".getBytes(UTF_8));
                assertEquals(RpcError.CRASH, code.join());
            }
        }
    }

    @Test
    void repliesAsTheSimulatorsStoreDoes() throws IOException {
        try (var etcd = new Etcd(folder)) {
            EtcdStore store = connected(etcd);
            var model = new LinKvService();
            for (String line : REQUESTS.lines().toList()) {
                JsonNode expected = model.handle("n0", body(line)).orElseThrow().without("text");
                assertEquals(expected, store.replyTo(body(line)).without("text"), line);
            }
            assertOneClaimWins(store);
            assertLimitsOfSize(store);
            long first = store.replyTo(body("{'type':'ts'}")).get("ts").longValue();
            assertTrue(store.replyTo(body("{'type':'ts'}")).get("ts").longValue() > first);

            var withADeadMember =
                    new EtcdStore(List.of(URI.create("http://127.0.0.1:" + FreePorts.block()), etcd.url()), "test");
            assertTrue(withADeadMember.connect(true).isInUse());
            assertEquals(Replies.of("write_ok"), withADeadMember.replyTo(body(WRITE)));
        }
    }

    private static void assertOneClaimWins(EtcdStore store) {
        String claim = "{'type':'cas','key':'slot','from':%1$s,'to':%1$s,'create_if_not_exists':true}";
        long winners = IntStream.range(0, 8)
                .parallel()
                .filter(node -> !store.replyTo(body(claim.formatted(node))).has("code"))
                .count();
        assertEquals(1, winners);
    }

    private static void assertLimitsOfSize(EtcdStore store) {
        for (int size : List.of(1_571_700, 1_572_000)) {
            String value = "x".repeat(size);
            ObjectNode claim = body("{'type':'cas','create_if_not_exists':true}")
                    .put("key", size)
                    .put("from", value)
                    .put("to", value);
            int expected = size < 1_572_000 ? -1 : RpcError.MALFORMED_REQUEST;
            assertEquals(expected, store.replyTo(claim).path("code").asInt(-1), "a value of " + size + " bytes");
        }
    }

    @Test
    void noFailureWithAnUnknownOutcomeIsDefinite() throws IOException {
        for (Response response : List.of(
                Response.text(503, "{\"code\":14,\"message\":\"etcdserver: request timed out\"}"),
                Response.text(429, "{\"code\":8,\"message\":\"etcdserver: mvcc: database space exceeded\"}"),
                Response.text(502, "<h1>Bad Gateway</h1>"),
                Response.text(200, "{}"))) {
            try (var mock = new LoopbackServer(0)) {
                mock.start(_ -> response);
                ObjectNode reply = new EtcdStore(List.of(URI.create(mock.url())), "test").replyTo(body(WRITE));
                assertEquals(RpcError.CRASH, reply.path("code").asInt(-1), reply::toString);
            }
        }
    }
}
