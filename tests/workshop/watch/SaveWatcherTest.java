package workshop.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.source.NodeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SaveWatcherTest {
    private static final int MANY = 50;

    private Path file;
    private SaveWatcher watcher;

    @BeforeEach
    void watch(@TempDir Path folder) throws IOException {
        file = Files.writeString(folder.resolve("Stage1.java"), "old");
        watcher = new SaveWatcher(file);
    }

    private long savesIn(int polls) {
        return IntStream.range(0, polls).filter(_ -> watcher.poll()).count();
    }

    @Test
    void untouchedFileIsNotASave() {
        assertEquals(0, savesIn(MANY));
    }

    @Test
    void saveInSeveralWritesCountsOnce() throws IOException {
        Files.writeString(file, "");
        assertEquals(0, savesIn(10));
        Files.writeString(file, "first half", StandardOpenOption.APPEND);
        assertEquals(0, savesIn(2));
        Files.writeString(file, "second half", StandardOpenOption.APPEND);

        assertEquals(1, savesIn(MANY));
    }

    @Test
    void saveByRenameCountsOnce() throws IOException {
        Path draft = Files.writeString(file.resolveSibling("draft"), "new");
        Files.move(file, file.resolveSibling("backup"));
        assertEquals(0, savesIn(10));
        Files.move(draft, file);

        assertEquals(1, savesIn(MANY));
    }

    @Test
    void deletedFileIsReportedInTheEnd() throws IOException {
        Files.delete(file);

        assertEquals(1, savesIn(MANY));
    }

    @Test
    void savingAHelperCounts() throws IOException {
        Path helper = Files.writeString(file.resolveSibling("Helper.java"), "old");
        watcher.follow(new NodeSource(file, "//SOURCES Helper.java\n"));
        assertEquals(0, savesIn(MANY));

        Files.writeString(helper, "changed");

        assertEquals(1, savesIn(MANY));
    }
}
