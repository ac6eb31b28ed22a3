package tools.broker;

import bench.process.Children;
import broker.check.ClusterException;
import broker.check.LocalCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * An idempotent librdkafka producer, kcat, that gets its records one by one. So each is a batch of its own, and several
 * are in flight when a fault begins. It reacts to errors differently from Kafka's Java client.
 */
final class Trickle implements AutoCloseable {
    /** kcat reads this much at a time. */
    private static final int LINE_BYTES = 1024;

    private final Process kcat;
    private final List<String> keys = new ArrayList<>();

    Trickle(String servers, String topic) {
        var command = new ArrayList<>(List.of("kcat", "-P", "-E", "-b", servers, "-t", topic, "-K", ":", "-z", "gzip"));
        command.addAll(List.of("-X", "enable.idempotence=true", "-X", "message.timeout.ms=0"));
        try {
            kcat = Children.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
        } catch (IOException e) {
            throw new ClusterException("the soak needs kcat on the PATH: " + e.getMessage());
        }
    }

    void sendOne() {
        String key = "kcat-" + keys.size();
        keys.add(key);
        String line = key + ":" + "x".repeat(LINE_BYTES - key.length() - 2) + "\n";
        try {
            kcat.getOutputStream().write(line.getBytes(StandardCharsets.US_ASCII));
            kcat.getOutputStream().flush();
        } catch (IOException _) {
            throw new ClusterException("kcat gave up before record " + key);
        }
    }

    /** Waits until every record is acknowledged, and returns their keys. */
    List<String> finish() throws IOException, InterruptedException {
        kcat.getOutputStream().close();
        if (!kcat.waitFor(LocalCluster.PATIENCE) || kcat.exitValue() != 0) {
            throw new ClusterException("kcat could not deliver all its records");
        }
        return keys;
    }

    @Override
    public void close() {
        kcat.destroyForcibly();
    }
}
