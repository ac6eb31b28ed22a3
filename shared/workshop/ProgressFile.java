package workshop;

import bench.support.UserError;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import node.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The file {@code progress.json} of a workspace. Reading takes no lock and writes nothing, because the file is only
 * ever replaced atomically. An update holds a lock from its read to its write.
 */
final class ProgressFile {
    static final String NAME = "progress.json";

    /** A file lock belongs to the whole process, so threads must also exclude each other. */
    private static final Object THREAD_LOCK = new Object();

    sealed interface Contents {}

    record Intact(Progress progress) implements Contents {}

    record Missing() implements Contents {}

    record Damaged() implements Contents {}

    private record Update(Progress progress, Optional<Path> setAside) {}

    private final Path file;
    private final Path lockFile;
    private final Supplier<Progress> replacement;

    /** Changes that {@link #updateOrKeep} could not save, oldest first. */
    private final Queue<UnaryOperator<Progress>> unsaved = new ConcurrentLinkedQueue<>();

    /** @param replacement the progress to assume if the file is missing or damaged */
    ProgressFile(Path folder, Supplier<Progress> replacement) {
        this.file = folder.resolve(NAME);
        this.lockFile = folder.resolve(Workspace.STATE_FOLDER).resolve("lock");
        this.replacement = replacement;
    }

    Path path() {
        return file;
    }

    Progress read() {
        return orReplacement(contents());
    }

    /** @throws UserError if the file cannot be read, or if a newer version of the course wrote it */
    Contents contents() {
        try {
            return parse(TextFiles.readJson(file));
        } catch (NoSuchFileException e) {
            return new Missing();
        } catch (TextFiles.TooLargeException | JacksonException e) {
            return new Damaged();
        } catch (IOException e) {
            throw Errors.input("cannot read the progress file: " + UserError.reason(e));
        }
    }

    /** Applies a change and returns the result. A damaged file is first renamed to {@code progress.json.damaged}. */
    Progress update(UnaryOperator<Progress> change) {
        return apply(change).progress();
    }

    /** As {@link #update}, but a change that cannot be saved is kept for the next call, and for {@link #saveKept}. */
    void updateOrKeep(UnaryOperator<Progress> change) {
        unsaved.add(change);
        saveKept();
    }

    synchronized void saveKept() {
        while (!unsaved.isEmpty()) {
            update(unsaved.element());
            unsaved.remove();
        }
    }

    /** Replaces a missing or damaged file, and returns the new name of a damaged one. */
    Optional<Path> repair() {
        return contents() instanceof Intact
                ? Optional.empty()
                : apply(UnaryOperator.identity()).setAside();
    }

    private Update apply(UnaryOperator<Progress> change) {
        // A pending interrupt would close the channels and lose the update, so defer it.
        boolean wasInterrupted = Thread.interrupted();
        try {
            synchronized (THREAD_LOCK) {
                return applyUnderLock(change);
            }
        } catch (IOException e) {
            throw Errors.output("cannot save " + file, e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Update applyUnderLock(UnaryOperator<Progress> change) throws IOException {
        Files.createDirectories(lockFile.getParent());
        try (var channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = channel.lock()) {
            var contents = contents();
            var changed = change.apply(orReplacement(contents));
            Optional<Path> setAside = Optional.empty();
            if (contents instanceof Damaged) {
                setAside = Optional.of(TextFiles.setAside(file, file.resolveSibling(NAME + ".damaged")));
            }
            if (!contents.equals(new Intact(changed))) {
                TextFiles.write(
                        file, Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(changed) + "\n");
            }
            return new Update(changed, setAside);
        }
    }

    private Progress orReplacement(Contents contents) {
        return contents instanceof Intact(var progress) ? progress : replacement.get();
    }

    private Contents parse(JsonNode json) {
        var version = json.path("version");
        if (!version.isIntegralNumber() || version.bigIntegerValue().signum() <= 0) {
            return new Damaged();
        }
        if (!version.canConvertToInt() || version.intValue() > Progress.VERSION) {
            throw Errors.input(file + " has format version " + version + ", but this copy of the course reads"
                    + " only version " + Progress.VERSION + ". Update the course. The file was not changed.");
        }
        return new Intact(Json.MAPPER.treeToValue(json, Progress.class));
    }
}
