package node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk of a process. */
class FileStorageTest {
    private final RealTimeLoop loop = new RealTimeLoop(() -> {});

    @TempDir
    private Path folder;

    private FileStorage open() {
        return FileStorage.open(folder.resolve("my disk").toString(), loop);
    }

    @Test
    void writesAreThereWhenTheDirectoryIsOpenedAgain() throws IOException {
        FileStorage first = open();
        first.append("log", "abc".getBytes(UTF_8));
        first.truncate("log", 2);
        first.append("log", "d".getBytes(UTF_8));
        first.replace("vote", "n1".getBytes(UTF_8));
        first.replace("vote", "n2".getBytes(UTF_8));
        first.deleteIfTemporary();

        FileStorage second = open();
        assertEquals("abd", new String(second.read("log"), UTF_8));
        assertEquals("n2", new String(second.read("vote"), UTF_8));
        assertEquals(0, second.size("never-written"));
        assertEquals("1\n", Files.readString(folder.resolve("my disk/.format")));
    }

    @Test
    void syncForcesTheFileAndTheDirectory() throws IOException, InterruptedException {
        FileStorage storage = open();
        storage.append("log", new byte[] {1});
        Path events = folder.resolve("events.jfr");
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            loop.submit(List.of(() -> {
                Loop.Await<Void> done = loop.await(this);
                storage.sync(done);
                done.get();
                loop.close();
            }));
            loop.run();
            recording.dump(events);
        }
        Set<String> forced = RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.getEventType().getName().equals("jdk.FileForce"))
                .map(event -> String.valueOf(event.getString("path")))
                .collect(Collectors.toSet());
        Path disk = folder.resolve("my disk");
        assertTrue(
                forced.containsAll(Set.of(disk.toString(), disk.resolve("log").toString())), forced::toString);
    }

    /** Like Windows, a zip file has no POSIX attributes, and does not let a program open a directory. */
    @Test
    void syncSucceedsWhereADirectoryCannotBeOpened() throws IOException, InterruptedException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("disk.zip"), Map.of("create", "true"))) {
            var storage = new FileStorage(Files.createDirectory(zip.getPath("/disk")), false, loop);
            storage.append("log", new byte[] {1});
            var synced = new CompletableFuture<Void>();
            loop.submit(List.of(() -> {
                Loop.Await<Void> done = loop.await(this);
                storage.sync(done);
                try {
                    synced.complete(done.get());
                } catch (UncheckedIOException e) {
                    synced.completeExceptionally(e);
                } finally {
                    loop.close();
                }
            }));
            loop.run();
            assertEquals(Future.State.SUCCESS, synced.state(), synced::toString);
        }
    }

    @Test
    void aNewerFormatIsRefused() throws IOException {
        open();
        Files.writeString(folder.resolve("my disk/.format"), "2\n");
        var refusal = assertThrows(IllegalStateException.class, this::open);
        assertTrue(refusal.getMessage().contains("has format 2"), refusal.getMessage());
    }

    @Test
    void aDirectoryThatCannotBeCreatedNamesTheVariable() throws IOException {
        Files.writeString(folder.resolve("my disk"), "a file");
        var refusal = assertThrows(UncheckedIOException.class, this::open);
        assertTrue(refusal.getMessage().contains("NODE_DATA_DIR"), refusal.getMessage());
    }
}
