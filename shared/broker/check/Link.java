package broker.check;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The loopback proxies that carry the traffic between two brokers. A blocked link behaves like an unplugged cable:
 * datagrams are lost, while TCP connections stay open and deliver their bytes once the link is back.
 */
final class Link implements AutoCloseable {
    private static final int BUFFER_BYTES = 65_535; // also the largest datagram
    private static final int ANY_PORT = 0;

    private record Connection(Socket caller, Socket target) {}

    private final List<Closeable> listeners = new CopyOnWriteArrayList<>();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private volatile boolean isBlocked;
    private volatile boolean isClosed;

    /** Returns a new port that leads to the TCP port {@code target}. */
    int proxyTcp(int target) throws IOException {
        var listener = new ServerSocket();
        listeners.add(listener);
        listener.bind(loopback(ANY_PORT));
        Thread.startVirtualThread(() -> accept(listener, target));
        return listener.getLocalPort();
    }

    /** Returns a new port that leads to the UDP port {@code target}. It carries no replies. */
    int proxyUdp(int target) throws IOException {
        var socket = new DatagramSocket(loopback(ANY_PORT));
        listeners.add(socket);
        Thread.startVirtualThread(() -> relayDatagrams(socket, target));
        return socket.getLocalPort();
    }

    void block() {
        isBlocked = true;
    }

    synchronized void unblock() {
        isBlocked = false;
        notifyAll();
    }

    /** Resets both ends of every connection, which loses the bytes in transit. Returns whether there was any. */
    boolean reset() {
        var open = List.copyOf(connections);
        open.forEach(this::abort);
        return !open.isEmpty();
    }

    boolean hasConnections() {
        return !connections.isEmpty();
    }

    private void accept(ServerSocket listener, int target) {
        while (!isClosed) {
            try {
                var connection = new Connection(listener.accept(), new Socket(Proxy.NO_PROXY));
                connections.add(connection);
                Thread.startVirtualThread(() -> serve(connection, target));
            } catch (IOException e) {
                // The link was closed, or the caller has given up.
            }
        }
    }

    private void serve(Connection connection, int target) {
        try (var caller = connection.caller();
                var callee = connection.target()) {
            awaitUnblocked();
            callee.connect(loopback(target));
            var replies = Thread.startVirtualThread(() -> copy(connection, callee, caller));
            copy(connection, caller, callee);
            replies.join();
        } catch (IOException | InterruptedException e) {
            // The target is down, which the caller learns from its closed connection.
        } finally {
            connections.remove(connection);
        }
    }

    private void copy(Connection connection, Socket from, Socket to) {
        var buffer = new byte[BUFFER_BYTES];
        try {
            to.setTcpNoDelay(true);
            while (true) {
                int length = from.getInputStream().read(buffer);
                awaitUnblocked();
                if (length < 0) {
                    to.shutdownOutput();
                    return;
                }
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException | InterruptedException e) {
            abort(connection);
        }
    }

    private void relayDatagrams(DatagramSocket socket, int target) {
        var buffer = new byte[BUFFER_BYTES];
        while (!isClosed) {
            try {
                var packet = new DatagramPacket(buffer, buffer.length);
                socket.receive(packet);
                if (!isBlocked) {
                    socket.send(new DatagramPacket(buffer, packet.getLength(), loopback(target)));
                }
            } catch (IOException e) {
                // The link was closed, or one datagram is lost.
            }
        }
    }

    private synchronized void awaitUnblocked() throws InterruptedException, IOException {
        while (isBlocked && !isClosed) {
            wait();
        }
        if (isClosed) {
            throw new IOException("the link is closed");
        }
    }

    private void abort(Connection connection) {
        connections.remove(connection);
        var sockets = List.of(connection.caller(), connection.target());
        for (var socket : sockets) {
            try {
                socket.setSoLinger(true, 0); // makes close send RST instead of FIN
            } catch (IOException e) {
                // It was closed already.
            }
        }
        sockets.forEach(Link::closeQuietly);
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // Nothing uses the socket again.
        }
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(Ports.LOOPBACK, port);
    }

    @Override
    public void close() {
        isClosed = true;
        listeners.forEach(Link::closeQuietly);
        reset();
        unblock();
    }
}
