package network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import node.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import testing.RealTime;

@Isolated
@RealTime
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PeerLinkTest {
    private static final String TO_N1 = "to n1, from ";

    private final BlockingQueue<String> announced = new LinkedBlockingQueue<>();

    @TempDir
    Path folder;

    @BeforeEach
    void watchTheTerminal() {
        Background.announceTo(announced::add);
    }

    @AfterEach
    void stopWatching() {
        Background.announceTo(_ -> {});
    }

    private Identities identities(String name) {
        return new Identities(folder, name, List.of("n0", "n1", "n2"), false, Optional::empty);
    }

    private PeerLink linkToN1(int port) {
        byte[] greeting = (TO_N1 + "n0\n").getBytes(UTF_8);
        return new PeerLink("n1", new Address(Address.LOOPBACK, port), greeting, identities("n0"));
    }

    @Test
    void theQueueOfASlowPeerIsBoundedButTakesOneLargeMessage() throws InterruptedException {
        PeerLink link = linkToN1(1); // never started
        assertTrue(link.send(new byte[PeerLink.MAX_QUEUED_BYTES + 1]));
        assertFalse(link.send(new byte[1]));
        assertContains(announced.take(), "dropping messages to n1");
    }

    @Test
    void aConnectionWithoutHeartbeatsIsReplaced() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.ofLiteral(Address.LOOPBACK))) {
            PeerLink link = linkToN1(server.getLocalPort());
            link.start();
            for (String message : List.of("first", "second")) {
                try (Socket peer = server.accept()) {
                    link.send(message.getBytes(UTF_8));
                    link.flush();
                    peer.getOutputStream()
                            .write((Json.toText(identities("n1").introduceTo("n0")) + "\n").getBytes(UTF_8));
                    assertEquals(
                            TO_N1 + "n0\n" + message + "\n",
                            new String(peer.getInputStream().readAllBytes(), UTF_8));
                }
            }
        }
    }

    @Test
    void anotherNodeAtTheAddressIsReportedAfterAnotherFailure() throws IOException, InterruptedException {
        var address = new Address(Address.LOOPBACK, FreePorts.block());
        try (var silent = new ServerSocket(address.port(), 1, InetAddress.ofLiteral(Address.LOOPBACK))) {
            linkToN1(address.port()).start();
            try (Socket first = silent.accept()) {
                first.getInputStream().readAllBytes();
            }
        }
        new PeerListener(address, "to n2, from ", identities("n2")).start((_, _) -> {});
        assertContains(announced.take(), "cannot reach n1", "--peers");
    }

    @Test
    void aConnectionWithAnotherGreetingIsClosed() throws IOException {
        var address = new Address(Address.LOOPBACK, FreePorts.block());
        new PeerListener(address, TO_N1, identities("n1")).start((_, _) -> {});
        assertEquals('{', firstByteAfter(TO_N1 + "n0", address));
        assertEquals(-1, firstByteAfter(TO_N1 + "../n0", address));
        assertEquals(-1, firstByteAfter("to n2, from n0", address));
        assertEquals(-1, firstByteAfter("POST /", address));
    }

    private static int firstByteAfter(String greeting, Address address) throws IOException {
        try (var socket = new Socket(address.host(), address.port())) {
            socket.getOutputStream().write((greeting + "\n").getBytes(UTF_8));
            return socket.getInputStream().read();
        }
    }
}
