package workshop.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceWatcherTest {
    @TempDir
    Path folder;

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Polls more often than a change needs to settle. */
    private static List<Path> changes(SourceWatcher watcher) {
        return Stream.generate(watcher::poll).limit(4).flatMap(List::stream).toList();
    }

    @Test
    void anEditedAnAddedAndADeletedSourceAreReportedOnce() throws IOException {
        Path edited = write("a.go", "old");
        Path deleted = write("b.go", "old");
        var watcher = new SourceWatcher(List.of(folder), Integer.MAX_VALUE);

        write("a.go", "newer");
        Files.delete(deleted);
        Path added = write("store/kv.go", "new");

        assertEquals(List.of(edited, deleted, added), changes(watcher));
    }

    @Test
    void whatABuildWritesIsNoChange() throws IOException {
        Path generated = write("generated.js", "same");
        var watcher = new SourceWatcher(List.of(folder), Integer.MAX_VALUE);

        write("node", "binary");
        write("target/debug/out.rs", "generated");
        write(".cache/x.py", "cached");
        Files.setLastModifiedTime(generated, FileTime.fromMillis(0));

        assertEquals(List.of(), changes(watcher));
    }

    @Test
    void aNamedFileCountsWhateverItsNameAndSoDoesMakingItExecutable() throws IOException {
        Path program = folder.resolve("node");
        var watcher = new SourceWatcher(List.of(program), 1);

        write("node", "binary");
        assertEquals(List.of(program), changes(watcher));
        program.toFile().setExecutable(true);
        assertEquals(List.of(program), changes(watcher));
    }
}
