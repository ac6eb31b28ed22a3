package cli;

import bench.support.ExitCodes;
import bench.support.Exports;
import bench.support.Repository;
import bench.support.UserError;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import node.Json;

/**
 * A file that a command writes. It is tried before anything runs, so that an hour's work is not lost to a typing error; and
 * what is in it stays there until all that takes its place is written.
 */
public final class Output {
    /** Writes all that is to be in the file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** What we write to ourselves, by its names. */
    private static final Map<Path, FileDescriptor> OURS = Map.of(
            Path.of("/dev/stdout"), FileDescriptor.out,
            Path.of("/dev/fd/1"), FileDescriptor.out,
            Path.of("/proc/self/fd/1"), FileDescriptor.out,
            Path.of("/dev/stderr"), FileDescriptor.err,
            Path.of("/dev/fd/2"), FileDescriptor.err,
            Path.of("/proc/self/fd/2"), FileDescriptor.err);

    private static final String THE_CLONES_OWN =
            "(challenges|docs(?!/measured/)|shared|tests|\\.ci|\\.jbang|\\.git)/.*|\\.[^/]+|jbang[^/]*|README\\.adoc";

    private final String option;
    private final Path path;

    /**
     * @param path null where no file is wanted
     * @param option by which the user named it
     * @param read what the command reads, which has to stay
     * @throws UserError where it cannot be written
     */
    Output(String option, Path path, List<Path> read) {
        this.option = option;
        this.path = path;
        if (path == null) return;
        tryOut();
        if (read.stream().anyMatch(this::isTheSameAs)) throw wouldReplace("the file being judged");
        requireReplaceable();
    }

    private void requireReplaceable() {
        if (OURS.containsKey(absolute())) return;
        try {
            var objection = Exports.objection(path);
            if (objection.isPresent()) throw new UserError(option + " " + path + " " + objection.get());
        } catch (IOException e) {
            throw wouldReplace("a file that cannot be read");
        }
    }

    public Output(String option, Path path) {
        this(option, path, List.of());
    }

    private UserError wouldReplace(String what) {
        return new UserError(option + " " + path + " would overwrite " + what + "; name another file");
    }

    /** Whether the clone came with it, by where it is. What is measured is written anew now and then. */
    private boolean isOfTheClone() {
        var root = real(Repository.root());
        if (!destination().startsWith(root)) return false;
        return root.relativize(destination()).toString().replace('\\', '/').matches(THE_CLONES_OWN);
    }

    /** By whatever name, links included. A terminal may well be read and written. */
    private boolean isTheSameAs(Path read) {
        try {
            return Files.isRegularFile(path) && Files.isSameFile(path, read);
        } catch (IOException e) {
            return false; // there is nothing to be read
        }
    }

    private void tryOut() {
        if (path.toString().isEmpty()) throw new UserError(option + " needs a file name, but the name is empty");
        if (path.toString().equals("-"))
            throw new UserError(option + " needs a file name, not \"-\". To write to stdout, use /dev/stdout.");
        if (destination().toString().endsWith(".java")) throw wouldReplace("a source file");
        if (Files.exists(path) && isOfTheClone()) throw wouldReplace("a file of this repository");
        boolean isNumbered = absolute().toString().matches("(/dev|/proc/[^/]+)/fd/.*");
        if (isNumbered && Files.isRegularFile(path) && !OURS.containsKey(absolute()))
            throw new UserError(
                    option + " " + path + " may refer to a file that the JVM itself has open; name an ordinary file");
        boolean isStream = Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
        if (isStream && Files.isWritable(path)) return; // the reader of a pipe would take our closing it for the end
        try {
            boolean isNew = Files.notExists(path);
            Files.newOutputStream(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .close();
            if (isNew) Files.delete(path.toRealPath()); // what a link leads to
        } catch (NoSuchFileException e) {
            var folder = path.toAbsolutePath().getParent();
            var why = Files.isDirectory(folder) ? "cannot create a file in " + folder : "there is no folder " + folder;
            throw new UserError(option + " " + path + " cannot be written: " + why);
        } catch (AccessDeniedException e) {
            throw new UserError(option + " " + path + " cannot be written: permission denied");
        } catch (IOException e) {
            throw new UserError(option + " " + path + " cannot be written: " + e.getMessage());
        }
    }

    /** @throws UserError where both are to write the same file */
    public void requireOtherThan(Output other) {
        if (path != null && other.path != null && destination().equals(other.destination()))
            throw new UserError(
                    option + " and " + other.option + " both write " + path + "; give them different files");
    }

    private Path destination() {
        return real(path);
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path.toAbsolutePath().normalize(); // nothing is there yet
        }
    }

    private Path absolute() {
        return path.toAbsolutePath().normalize();
    }

    /**
     * Replaces what is there.
     *
     * @throws UserError where that cannot be finished: the disk may be full
     */
    public void write(Content content) {
        if (path == null) return;
        try {
            if (OURS.containsKey(absolute())) print(OURS.get(absolute()), content);
            else if (canBeReplaced()) replace(content);
            else writeTo(path, content);
        } catch (IOException e) {
            throw new UserError(
                    option + " " + path + " was not written completely: " + UserError.reason(e), ExitCodes.IO_ERROR);
        }
    }

    /** As {@link #write}, where there will be more: who interrupts that has this. What could not be replaced is not written. */
    void writeSoFar(Content content) {
        if (path != null && canBeReplaced()) write(content);
    }

    /** It is no device, no pipe, nothing that the shell has opened, and no link that leads nowhere yet. */
    private boolean canBeReplaced() {
        return !OURS.containsKey(absolute())
                && (Files.isRegularFile(path) || Files.notExists(path, LinkOption.NOFOLLOW_LINKS));
    }

    public static Content text(String text) {
        return out -> out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    public static Content json(Object document) {
        return out -> {
            out.write(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(document));
            out.write('\n');
        };
    }

    private static void print(FileDescriptor ours, Content content) throws IOException {
        var out = new BufferedOutputStream(new FileOutputStream(ours)); // for the process to close
        content.writeTo(out);
        out.flush();
    }

    private void replace(Content content) throws IOException {
        var file = Files.exists(path) ? path.toRealPath() : absolute(); // a link stays one
        var unfinished =
                file.resolveSibling(".unfinished-" + ProcessHandle.current().pid());
        boolean isNew = Files.notExists(file);
        try {
            // Who may read it is to stay.
            if (!isNew)
                Files.copy(file, unfinished, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            writeTo(unfinished, content);
            if (isNew || owners(file).equals(owners(unfinished))) moveTo(file, unfinished);
            else writeTo(file, out -> Files.copy(unfinished, out)); // somebody else's stays so
        } catch (AccessDeniedException e) {
            writeTo(file, content); // the folder takes no new file; this one we have tried
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** A file that is mounted by itself keeps its place: it gets the content. */
    private static void moveTo(Path file, Path finished) throws IOException {
        try {
            Files.move(finished, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (FileSystemException e) {
            writeTo(file, out -> Files.copy(finished, out));
        }
    }

    private static Map<String, Object> owners(Path file) throws IOException {
        boolean areKnown = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        return areKnown ? Files.readAttributes(file, "posix:owner,group") : Map.of();
    }

    private static void writeTo(Path file, Content content) throws IOException {
        try (var out = new BufferedOutputStream(Files.newOutputStream(file))) {
            content.writeTo(out);
        }
    }
}
