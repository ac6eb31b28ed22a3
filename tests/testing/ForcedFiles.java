package testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

/** Finds out from the JDK's flight recorder which files and directories this JVM syncs. */
public final class ForcedFiles {
    /** What a test does while it is recorded. */
    public interface Action {
        void run() throws IOException, InterruptedException;
    }

    private ForcedFiles() {}

    public static List<Path> during(Action action) throws IOException, InterruptedException {
        Path events = Files.createTempFile("forced-", ".jfr");
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            action.run();
            recording.dump(events);
            return RecordingFile.readAllEvents(events).stream()
                    .filter(event -> event.getEventType().getName().equals("jdk.FileForce"))
                    .map(event -> event.getString("path"))
                    .filter(Objects::nonNull)
                    .map(Path::of)
                    .toList();
        } finally {
            Files.delete(events);
        }
    }
}
