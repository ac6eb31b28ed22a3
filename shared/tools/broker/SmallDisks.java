package tools.broker;

import bench.process.Children;
import broker.check.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Mounts a small file system on each broker's data directory, if this process may. */
final class SmallDisks implements AutoCloseable {
    private static final String BALLAST = "ballast";
    private static final Duration REFILL_INTERVAL = Duration.ofMillis(5);
    private static final int MAX_WRITE_BYTES = 8 << 20;

    private final List<Path> mounted = new ArrayList<>();

    SmallDisks(Path folder, int brokers) throws IOException {
        for (int broker = 0; broker < brokers; broker++) {
            Path disk = Files.createDirectories(folder.resolve("n" + broker));
            if (succeeds("mount", "-t", "tmpfs", "-o", "size=128m", "tmpfs", disk.toString())) {
                mounted.add(disk);
            }
        }
    }

    boolean areMounted() {
        return !mounted.isEmpty();
    }

    /** Takes all but {@code leftBytes} of these brokers' disks, also what they free meanwhile, and then gives it back. */
    void keepFull(List<BrokerProcess> brokers, long leftBytes, Duration time) throws IOException, InterruptedException {
        Instant end = Instant.now().plus(time);
        while (Instant.now().isBefore(end)) {
            brokers.forEach(broker -> fill(broker.dataDirectory(), leftBytes));
            Thread.sleep(REFILL_INTERVAL);
        }
        for (BrokerProcess broker : brokers) {
            Files.delete(broker.dataDirectory().resolve(BALLAST));
        }
    }

    private static void fill(Path disk, long leftBytes) {
        byte[] zeros = new byte[Math.clamp(disk.toFile().getUsableSpace() - leftBytes, 0, MAX_WRITE_BYTES)];
        try {
            Files.write(disk.resolve(BALLAST), zeros, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException _) {
            // The broker took the last block first.
        }
    }

    private static boolean succeeds(String... command) throws IOException {
        return Children.run(new ProcessBuilder(command).redirectErrorStream(true))
                        .exitCode()
                == 0;
    }

    @Override
    public void close() throws IOException {
        for (Path disk : mounted) {
            succeeds("umount", disk.toString());
        }
    }
}
