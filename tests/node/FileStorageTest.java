package node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testing.ForcedFiles;

/** The disk of a process. */
class FileStorageTest {
    private final RealTimeLoop loop = new RealTimeLoop(() -> {});

    private final List<String> log = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    private FileStorage open() {
        return open("n0");
    }

    private FileStorage open(String node) {
        return FileStorage.open(folder.resolve("my disk").toString(), node, loop, log::add);
    }

    private static String text(FileStorage storage, String file) {
        return new String(storage.read(file), UTF_8);
    }

    /** Writes what a kernel of format 1 left. One file has the name of a node. */
    private Path diskWithoutFolders() throws IOException {
        Path disk = Files.createDirectory(folder.resolve("my disk"));
        Files.writeString(disk.resolve(".format"), "1\n");
        Files.writeString(disk.resolve("log"), "abc");
        Files.writeString(disk.resolve("n0"), "vote");
        return disk;
    }

    @Test
    void nodesInOneDirectoryKeepSeparateFiles() {
        List<String> nodes = List.of("n0", "n1", "..", "../n0", "a/b", "");
        nodes.forEach(node -> open(node).append("log", node.getBytes(UTF_8)));

        assertEquals(nodes, nodes.stream().map(node -> text(open(node), "log")).toList());
        assertEquals(List.of("my disk"), List.of(folder.toFile().list()));
        assertEquals(List.of(), log);
    }

    @Test
    void aDirectoryWithoutFoldersOpensWholeAndIsCopiedOnlyOnce() throws IOException {
        Path disk = diskWithoutFolders();
        FileStorage first = open();
        assertEquals(4, first.size("n0"));
        first.append("log", "d".getBytes(UTF_8));
        first.truncate("n0", 0);

        FileStorage second = open();
        assertEquals("abcd", text(second, "log"));
        assertEquals("", text(second, "n0"));
        assertEquals(2, log.size(), log::toString);
        assertEquals("2\n", Files.readString(disk.resolve(".format")));
    }

    @Test
    void nodesThatOpenADirectoryWithoutFoldersAtOnceEachGetAllOfIt() throws Exception {
        Path disk = diskWithoutFolders();
        List<String> nodes = List.of("n0", "n1", "n2", "n3", "n4");
        var together = new CyclicBarrier(nodes.size());
        List<Callable<String>> starts = nodes.stream()
                .<Callable<String>>map(node -> () -> {
                    together.await();
                    open(node).append("log", node.getBytes(UTF_8));
                    return node;
                })
                .toList();
        try (var threads = Executors.newCachedThreadPool()) {
            for (Future<String> started : threads.invokeAll(starts)) {
                assertEquals("abc" + started.get(), text(open(started.get()), "log"));
            }
        }
        assertEquals("abc", Files.readString(disk.resolve("log")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void aMigrationThatACrashInterruptedIsFinished(String formatAtTheCrash) throws IOException {
        Path disk = diskWithoutFolders();
        Files.writeString(disk.resolve(".format"), formatAtTheCrash + "\n");
        Files.writeString(Files.createDirectory(disk.resolve("node=n0")).resolve(".replacement"), "a");

        assertEquals("abc", text(open(), "log"));
        assertEquals("2\n", Files.readString(disk.resolve(".format")));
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
        assertEquals("2\n", Files.readString(folder.resolve("my disk/.format")));
    }

    private static void sync(FileStorage storage, RealTimeLoop loop) throws InterruptedException {
        loop.submit(List.of(() -> {
            Loop.Await<Void> done = loop.await(storage);
            storage.sync(done);
            done.get();
            loop.close();
        }));
        loop.run();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void syncForcesTheFileAndEveryDirectoryThatLeadsToIt(boolean isReplaced) throws Exception {
        List<Path> forced = ForcedFiles.during(() -> {
            FileStorage storage = open();
            if (isReplaced) {
                storage.replace("log", new byte[] {1});
            } else {
                storage.append("log", new byte[] {1});
            }
            sync(storage, loop);
        });
        Path disk = folder.resolve("my disk");
        for (Path path : List.of(folder, disk, disk.resolve("node=n0"), disk.resolve("node=n0/log"))) {
            assertTrue(forced.contains(path), forced::toString);
        }
    }

    /** A named pipe keeps the sync waiting in its call of open, until the pipe has a reader. */
    @Test
    @EnabledOnOs(OS.LINUX)
    @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void noFileIsRenamedOverOneThatIsBeingSynced() throws Exception {
        var directory = new DataDirectory(folder, "n0", log::add);
        Path file = directory.pathOf("log");
        assertEquals(0, new ProcessBuilder("mkfifo", file.toString()).start().waitFor());
        Thread syncer = Thread.ofPlatform().daemon().start(new FutureTask<>(() -> {
            directory.force(List.of(file));
            return file;
        }));
        while (!List.of(syncer.getStackTrace()).toString().contains("DataDirectory.force")) {
            Thread.yield();
        }

        var replaced = new FutureTask<>(() -> {
            directory.replace(file, new byte[] {1});
            return Files.size(file);
        });
        Thread replacer = Thread.ofPlatform().daemon().start(replaced);
        while (replacer.isAlive() && replacer.getState() != Thread.State.BLOCKED) {
            Thread.yield();
        }

        assertFalse(Files.isRegularFile(file));
        Files.readAllBytes(file);
        assertEquals(1, replaced.get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "write-ahead log, format 1\n"})
    void aSyncedFileThatSomeoneHasEmptiedIsFoundUntilItIsBack(String rest) throws Exception {
        String text = "write-ahead log, format 1\n93833ecb term_and_vote {}\n";
        FileStorage storage = open();
        storage.append("log", text.getBytes(UTF_8));
        sync(storage, loop);

        Path file = Files.writeString(folder.resolve("my disk/node=n0/log"), rest);
        assertEquals(Optional.of(file.toFile()), emptiedFile());

        Files.writeString(file, text);
        assertEquals(Optional.empty(), emptiedFile());
    }

    private Optional<File> emptiedFile() {
        return MinimumSize.emptiedFileIn(folder.resolve("my disk/node=n0").toFile());
    }

    @Test
    void aNodeMayEmptyItsOwnFilesAndACrashMayTakeWhatWasNotSynced() throws Exception {
        FileStorage storage = open();
        storage.append("truncated", new byte[100]);
        storage.append("replaced", new byte[100]);
        storage.append("torn", new byte[10]);
        sync(storage, loop);

        storage.truncate("truncated", 0);
        storage.replace("replaced", new byte[1]);
        storage.append("torn", new byte[100]);
        Files.write(folder.resolve("my disk/node=n0/torn"), new byte[10]);

        assertEquals(Optional.empty(), emptiedFile());
    }

    /** Like Windows, a zip file has no POSIX attributes, and does not let a program open a directory. */
    @Test
    void syncSucceedsWhereADirectoryCannotBeOpened() throws IOException, InterruptedException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("disk.zip"), Map.of("create", "true"))) {
            var storage = new FileStorage(new DataDirectory(zip.getPath("/disk"), "n0", log::add), false, loop);
            storage.append("log", new byte[] {1});
            var synced = new CompletableFuture<Void>();
            loop.submit(List.of(() -> {
                Loop.Await<Void> done = loop.await(this);
                storage.sync(done);
                synced.complete(done.get());
                loop.close();
            }));
            loop.run();
            assertEquals(Future.State.SUCCESS, synced.state(), synced::toString);
        }
    }

    @Test
    void aFailedWriteEndsTheLoopEvenIfTheNodeCatchesIt() throws IOException {
        FileStorage storage = open();
        Files.createDirectory(folder.resolve("my disk/node=n0/log"));
        assertThrows(FatalError.class, () -> storage.append("log", new byte[] {1}));
        loop.submit(List.of(loop::close));

        String message = assertThrows(FatalError.class, loop::run).getMessage();
        assertTrue(message.startsWith("cannot append to " + folder), message);
    }

    @Test
    void aNewerFormatIsRefused() throws IOException {
        open();
        Files.writeString(folder.resolve("my disk/.format"), "3\n");
        var refusal = assertThrows(IllegalStateException.class, this::open);
        assertTrue(refusal.getMessage().contains("has format 3"), refusal.getMessage());
    }

    @Test
    void aDirectoryThatCannotBeCreatedNamesTheVariable() throws IOException {
        Files.writeString(folder.resolve("my disk"), "a file");
        var refusal = assertThrows(UncheckedIOException.class, this::open);
        assertTrue(refusal.getMessage().contains("NODE_DATA_DIR"), refusal.getMessage());
    }
}
