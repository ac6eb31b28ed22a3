package broker.check;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test starts with one working connection through a link. */
final class LinkTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral(Ports.LOOPBACK);
    private static final int PATIENCE_MILLIS = (int) LocalCluster.PATIENCE.toMillis();

    private final Link link = new Link();
    private ServerSocket server;
    private int proxyPort;
    private Socket caller;
    private Socket callee;

    @BeforeEach
    void open() throws IOException {
        server = new ServerSocket(0, 1, LOOPBACK);
        server.setSoTimeout(PATIENCE_MILLIS);
        proxyPort = link.proxyTcp(server.getLocalPort());
        caller = patient(new Socket(LOOPBACK, proxyPort));
        callee = patient(server.accept());
        assertCarries(caller, callee);
        assertCarries(callee, caller);
    }

    @AfterEach
    void close() throws IOException {
        link.close();
        server.close();
        caller.close();
        callee.close();
    }

    @Test
    void bytesSentDuringAPartitionArriveAfterIt() throws IOException {
        link.block();
        caller.getOutputStream().write(new byte[] {1, 2, 3});
        caller.shutdownOutput();
        link.unblock();
        assertArrayEquals(new byte[] {1, 2, 3}, callee.getInputStream().readAllBytes());
        assertCarries(callee, caller);
    }

    @Test
    void aResetDuringAPartitionLosesTheBytesInTransit() throws IOException {
        link.block();
        caller.getOutputStream().write(1);
        callee.getOutputStream().write(2);
        assertTrue(link.reset());
        link.unblock();
        assertBroken(callee);
        assertBroken(caller);
        assertFalse(link.reset(), "no connection is left");
    }

    @Test
    void aNewConnectionWorksAfterAReset() throws IOException {
        link.reset();
        try (var secondCaller = new Socket(LOOPBACK, proxyPort);
                var secondCallee = patient(server.accept())) {
            assertCarries(secondCaller, secondCallee);
        }
    }

    @Test
    void closingABlockedLinkEndsItsConnections() {
        link.block();
        link.close();
        assertBroken(caller);
    }

    @Test
    void aDatagramReachesItsTarget() throws IOException {
        try (var socket = new DatagramSocket(0, LOOPBACK)) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.send(new DatagramPacket(new byte[] {4, 5}, 2, LOOPBACK, link.proxyUdp(socket.getLocalPort())));
            var received = new DatagramPacket(new byte[10], 10);
            socket.receive(received);
            assertArrayEquals(new byte[] {4, 5}, Arrays.copyOf(received.getData(), received.getLength()));
        }
    }

    private static void assertCarries(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(42);
        assertEquals(42, to.getInputStream().read());
    }

    private static void assertBroken(Socket socket) {
        assertThrows(SocketException.class, () -> socket.getInputStream().read());
    }

    private static Socket patient(Socket socket) throws SocketException {
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }
}
