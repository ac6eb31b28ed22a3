package tools.dist;

import bench.launch.NodeJar;
import bench.process.Children;
import bench.process.Launcher;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.CourseAddress;
import bench.support.ExitCodes;
import bench.support.Folders;
import bench.support.UserError;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Builds the offline archive: the course's tracked files in their usual places, plus the compiled judge in {@code lib},
 * its libraries' notices in {@code licenses}, and the site in {@code book}. The archive has the same launcher as a
 * clone, which recognises it by {@code lib/judge.args} and then builds without JBang.
 */
public final class Distribution implements Closeable {
    /** The name of the archive and of its top folder. */
    public static final String NAME = "gossip-glomers";

    private static final String READ_ME = """
        Gossip Glomers in Java

        You need a JDK 25 or newer, and nothing else. In this folder, run:

            ./jbang start     create your workspace
            ./jbang watch     judge the current exercise each time you save it
            ./jbang           list the other commands

        On Windows, write .\\jbang.cmd for ./jbang, in cmd or PowerShell.
        To read the course, open book/index.html in a browser.

        The judge is already compiled, in lib. The licences of its libraries are in licenses.
        """;

    private final Path root;
    private final Path work;
    private final FileChannel lockFile;

    /** Prepares to build from the clone at {@code root}, in {@code build/dist}. {@link #close} deletes that folder. */
    public Distribution(Path root) throws IOException {
        this.root = root;
        this.work = root.resolve("build/dist");
        Path locks = Files.createDirectories(root.resolve("build/locks"));
        this.lockFile = FileChannel.open(locks.resolve("dist"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Returns the archive, a file in the work folder. */
    public Path build(Consumer<String> progress) throws IOException, InterruptedException, SourceProblem {
        if (lockFile.tryLock() == null) {
            progress.accept("Waiting for another dist in this clone.");
            lockFile.lock();
        }
        Folders.delete(work); // An interrupted run may have left it.
        Files.createDirectories(work);
        Path archive = work.resolve(NAME + ".zip");
        try (var zip = new Zip(archive, NAME)) {
            addCourse(zip);
            addJudge(zip);
            zip.add("README.txt", READ_ME);
            progress.accept("Building the book. This is the slow step.");
            addBook(zip);
        }
        return archive;
    }

    private void addCourse(Zip zip) throws IOException, InterruptedException {
        OfflineCatalog catalog = OfflineCatalog.of(root);
        zip.add(OfflineCatalog.FILE, catalog.text());
        zip.add(CourseAddress.IN_ARCHIVE, CourseAddress.forArchive(root));
        zip.add("lib/omitted", lines(catalog.omitted()));
        for (TrackedFile file : TrackedFile.in(root)) {
            if (file.name().equals(OfflineCatalog.FILE)
                    || catalog.omittedScripts().contains(file.name())) {
                continue;
            }
            byte[] content = Files.readAllBytes(root.resolve(file.name()));
            if (file.executable()) {
                zip.addExecutable(file.name(), content);
            } else {
                zip.add(file.name(), content);
            }
        }
    }

    private void addJudge(Zip zip) throws IOException, SourceProblem {
        for (BundledJar jar : BundledJar.onClassPath()) {
            zip.add("lib/" + jar.name() + ".jar", Files.readAllBytes(jar.file()));
            for (Map.Entry<String, byte[]> notice : jar.notices(root).entrySet()) {
                zip.add("licenses/" + jar.name() + "/" + notice.getKey(), notice.getValue());
            }
        }
        NodeSource script = NodeSource.read(root.resolve(OfflineCatalog.JUDGE_SCRIPT));
        var arguments = new ArrayList<>(NodeJar.runtimeOptions(script));
        arguments.addAll(
                NodeSource.read(root.resolve(OfflineCatalog.TOOLS_SCRIPT)).directives("MAIN"));
        zip.add("lib/judge.args", lines(arguments));
    }

    private static String lines(List<String> lines) {
        return String.join("\n", lines) + "\n";
    }

    /** The book is a script of its own, with libraries that the judge does not have. */
    private void addBook(Zip zip) throws IOException, InterruptedException {
        Path book = work.resolve("book");
        ProcessBuilder builder = new Launcher(root).builder("book", "--out", book.toString());
        if (Children.run(builder).exitCode() != 0) {
            throw new UserError("The book does not build, so no archive was written.", ExitCodes.FAIL);
        }
        try (Stream<Path> files = Files.list(book)) {
            for (Path file : files.sorted().toList()) {
                zip.add("book/" + file.getFileName(), Files.readAllBytes(file));
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (lockFile) {
            Folders.delete(work);
        }
    }
}
