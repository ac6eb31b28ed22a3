package workshop.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import bench.process.Platform;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** How a worker reaches its parent on Windows. */
class RendezvousTest {
    @Test
    void onlyTheConnectionWithThePasswordIsAccepted() throws IOException {
        Rendezvous rendezvous = Rendezvous.open(Platform.WINDOWS);
        List<String> guess =
                List.of(rendezvous.arguments().getFirst(), UUID.randomUUID().toString());

        try (SocketChannel stranger = Rendezvous.connect(guess);
                SocketChannel worker = Rendezvous.connect(rendezvous.arguments());
                SocketChannel accepted = rendezvous.accept()) {
            Channels.newOutputStream(worker).write(7);

            assertEquals(worker.getLocalAddress(), accepted.getRemoteAddress());
            assertEquals(7, Channels.newInputStream(accepted).read());
            assertEquals(-1, Channels.newInputStream(stranger).read());
            assertFalse(rendezvous.server().isOpen());
        }
    }
}
