package workshop.judge;

import static java.nio.charset.StandardCharsets.US_ASCII;

import bench.process.Platform;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A socket that takes one connection, from a {@link JudgeWorker}. The worker makes it before any node runs, so no node
 * can make another.
 *
 * <p>On a Unix it is a file, which a sandbox without a network can reach. On Windows it is a loopback port, to which
 * any user could connect, so the worker begins with a password.
 */
record Rendezvous(ServerSocketChannel server, Optional<Path> file, String password) {
    /** A connection that stays silent must not keep the worker waiting for ever. */
    private static final int PASSWORD_TIMEOUT_MILLIS = 10_000;

    static Rendezvous open(Platform platform) throws IOException {
        String password = UUID.randomUUID().toString();
        if (!platform.isUnix()) {
            return new Rendezvous(ServerSocketChannel.open().bind(loopback(0)), Optional.empty(), password);
        }
        ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(null);
        Path file = ((UnixDomainSocketAddress) server.getLocalAddress()).getPath();
        file.toFile().deleteOnExit();
        return new Rendezvous(server, Optional.of(file.toAbsolutePath()), password);
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** Returns what the worker must pass to {@link #connect}: the file, or the port and the password. */
    List<String> arguments() {
        return file.map(path -> List.of(path.toString()))
                .orElseGet(() -> List.of(String.valueOf(server.socket().getLocalPort()), password));
    }

    static SocketChannel connect(List<String> arguments) throws IOException {
        if (arguments.size() == 1) {
            return SocketChannel.open(UnixDomainSocketAddress.of(arguments.getFirst()));
        }
        SocketChannel socket = SocketChannel.open(loopback(Integer.parseInt(arguments.getFirst())));
        Channels.newOutputStream(socket).write(arguments.getLast().getBytes(US_ASCII));
        return socket;
    }

    /** Waits for the worker, and then stops listening. */
    SocketChannel accept() throws IOException {
        try {
            SocketChannel socket = server.accept();
            while (file.isEmpty() && !sendsPassword(socket)) {
                socket.close();
                socket = server.accept();
            }
            return socket;
        } finally {
            close();
        }
    }

    private boolean sendsPassword(SocketChannel socket) {
        byte[] expected = password.getBytes(US_ASCII);
        try {
            socket.socket().setSoTimeout(PASSWORD_TIMEOUT_MILLIS);
            return MessageDigest.isEqual(
                    expected, socket.socket().getInputStream().readNBytes(expected.length));
        } catch (IOException _) {
            return false;
        }
    }

    void close() {
        try {
            server.close();
            if (file.isPresent()) {
                Files.deleteIfExists(file.get());
            }
        } catch (IOException _) {
            // What is left is an empty file in the temporary folder.
        }
    }
}
