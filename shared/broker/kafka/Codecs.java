package broker.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether this broker can decompress batches. Snappy and zstd unpack a native library to do so. */
final class Codecs {
    private static final Logger LOG = LoggerFactory.getLogger(Codecs.class);
    private static final String REMEDY = "Name a writable folder that is not mounted noexec, with"
            + " JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=FOLDER, and restart the broker.";
    private static final Map<CompressionType, Boolean> WORKING = new ConcurrentHashMap<>();

    private Codecs() {}

    /** Does not load the libraries, because a killed broker would leave their copies behind. */
    static void warnOfTemporaryFolder() {
        if (!canRunTemporaryFiles()) {
            LOG.warn(
                    "Batches with snappy or zstd will be refused, because no native library can be loaded from {}. {}",
                    System.getProperty("java.io.tmpdir"),
                    REMEDY);
        }
    }

    private static boolean canRunTemporaryFiles() {
        try {
            Path probe = Files.createTempFile("broker", ".probe");
            probe.toFile().setExecutable(true);
            boolean isExecutable = Files.isExecutable(probe);
            Files.delete(probe);
            return isExecutable;
        } catch (IOException _) {
            return false;
        }
    }

    /** Throws if the codec fails even on a batch of our own, so that the client's batch is not blamed. */
    static void requireWorking(CompressionType codec) {
        if (!WORKING.computeIfAbsent(codec, Codecs::works)) {
            throw new UnsupportedCompressionTypeException(
                    "This broker cannot load its library for " + codec + ". Use gzip, or see the broker's log.");
        }
    }

    private static boolean works(CompressionType codec) {
        try {
            MemoryRecords sample =
                    MemoryRecords.withRecords(Compression.of(codec).build(), new SimpleRecord(new byte[1]));
            return sample.records().iterator().hasNext();
        } catch (RuntimeException | LinkageError e) {
            LOG.error("Cannot load the native library for {} ({}). {}", codec, e.toString(), REMEDY);
            return false;
        }
    }
}
