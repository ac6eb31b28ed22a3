package broker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import broker.api.FatalException;
import broker.api.LiveMembers.Member;
import io.scalecube.cluster.transport.api.Message;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.exc.InvalidTypeIdException;

/** The membership protocol, in this process, over UDP on loopback. */
class MembershipTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final String OURS = new UUID(0, 1).toString();
    private static final String THEIRS = new UUID(0, 2).toString();

    private final List<FatalException> fatalErrors = new CopyOnWriteArrayList<>();

    private static Member member(String nodeId, String clusterId) {
        return new Member(nodeId, "raft of " + nodeId, Optional.ofNullable(clusterId), 42);
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadline, "gave up waiting");
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }

    private static String addressOf(DatagramSocket socket) {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    private Membership start(DatagramSocket socket, Member member, DatagramSocket... seeds) {
        var membership = new Membership(socket, "url of " + member.nodeId(), Optional.empty(), Profile.CHATTY);
        membership.join(Stream.of(seeds).map(MembershipTest::addressOf).toList(), () -> member, fatalErrors::add);
        return membership;
    }

    private static List<String> nodeIds(Membership membership) {
        return membership.peers().stream().map(Peer::nodeId).toList();
    }

    @Test
    void peersLearnOfAJoinAChangeAndALeave() throws IOException {
        try (var seedSocket = new DatagramSocket(0, LOOPBACK);
                var joinerSocket = new DatagramSocket(0, LOOPBACK);
                var seed = new Membership(seedSocket, "url of n0", Optional.of("localhost:9092"), Profile.CHATTY)) {
            seed.join(List.of(), () -> member("n0", OURS), fatalErrors::add);
            String badSender = """
                {"headers": {"sender": "", "q": "broker/cluster", "cid": "x"}, "data": ""}\
                """;
            for (String noise : List.of("", "not JSON", "null", "{}", "{\"headers\": null}", badSender)) {
                byte[] bytes = noise.getBytes(StandardCharsets.UTF_8);
                joinerSocket.send(new DatagramPacket(bytes, bytes.length, seedSocket.getLocalSocketAddress()));
            }

            try (var joiner = new Membership(joinerSocket, "url of n1", Optional.empty(), Profile.CHATTY)) {
                var state = new AtomicReference<>(member("n1", null));
                joiner.join(List.of(addressOf(seedSocket)), state::get, fatalErrors::add);
                await(() -> joiner.get().equals(List.of(member("n0", OURS))));
                await(() -> seed.peers().size() == 2);
                assertEquals(
                        new Peer("url of n0", Optional.of("localhost:9092"), member("n0", OURS)),
                        joiner.peers().getFirst());

                state.set(member("n1", OURS));
                await(() -> seed.get().equals(List.of(state.get())));
            }
            await(() -> seed.get().isEmpty());
            assertEquals(Optional.of("url of n1"), seed.urlOf("n1"));
        }
    }

    @Test
    void anEmptyBrokerSeesOnlyItsSeedsClusterAlthoughAnotherContactsBoth() throws IOException {
        try (var ourSocket = new DatagramSocket(0, LOOPBACK);
                var theirSocket = new DatagramSocket(0, LOOPBACK);
                var ourJoinerSocket = new DatagramSocket(0, LOOPBACK);
                var theirJoinerSocket = new DatagramSocket(0, LOOPBACK);
                var ourJoiner = start(ourJoinerSocket, member("a1", null), ourSocket);
                var theirs = start(theirSocket, member("b0", THEIRS), ourSocket, ourJoinerSocket);
                var ours = start(ourSocket, member("a0", OURS));
                var theirJoiner = start(theirJoinerSocket, member("b1", null), theirSocket)) {
            await(() -> Stream.of(ours, ourJoiner, theirs, theirJoiner)
                    .allMatch(broker -> !broker.get().isEmpty()));

            assertEquals(List.of("a0", "a1"), nodeIds(ours));
            assertEquals(List.of("a0", "a1"), nodeIds(ourJoiner));
            assertEquals(List.of("b0", "b1"), nodeIds(theirs));
            assertEquals(List.of("b0", "b1"), nodeIds(theirJoiner));
            assertEquals(Optional.empty(), ours.urlOf("b0"), "no request goes to another cluster");
            assertEquals(List.of(), fatalErrors);
        }
    }

    @Test
    void aSeedThatIsDownDoesNotHoldUpTheOthers() throws IOException {
        try (var seedSocket = new DatagramSocket(0, LOOPBACK);
                var silentSocket = new DatagramSocket(0, LOOPBACK);
                var joinerSocket = new DatagramSocket(0, LOOPBACK);
                var _ = start(seedSocket, member("n0", OURS));
                var joiner = start(joinerSocket, member("n1", null), silentSocket, seedSocket)) {
            await(() -> joiner.get().equals(List.of(member("n0", OURS))));
        }
    }

    @Test
    void anEmptyBrokerRefusesSeedsOfTwoClustersAndIgnoresOtherReplies() {
        var chosen = new ArrayList<String>();
        var seeds = new Seeds(List.of("a:1", "b:1"), null, chosen::add, fatalErrors::add);
        seeds.receive(reply("stranger:1", THEIRS));
        seeds.receive(reply("a:1", "../not an id"));
        seeds.receive(reply("a:1", OURS));
        assertEquals(List.of(), fatalErrors);

        seeds.receive(reply("b:1", THEIRS));
        assertEquals(List.of(), chosen);
        assertContains(
                fatalErrors.getFirst().getMessage(), "different clusters", "a:1 is in " + OURS, "b:1 is in " + THEIRS);
    }

    private static Message reply(String seed, String clusterId) {
        return Message.withData(clusterId)
                .qualifier(Seeds.REPLY)
                .correlationId(seed)
                .build();
    }

    @Test
    void aMessageCanCarryOnlyScaleCubesOwnClasses() {
        byte[] message = """
            {"headers": {"sender": "n1"}, "data": {"@class": "java.util.HashMap"}}\
            """.getBytes(StandardCharsets.UTF_8);
        assertThrows(InvalidTypeIdException.class, () -> JsonCodec.decode(message));
    }
}
