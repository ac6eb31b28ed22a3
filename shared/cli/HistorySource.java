package cli;

import bench.edn.HistoryReader;
import bench.edn.HistoryReader.Recording;
import bench.edn.Notation;
import bench.support.UserError;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Where {@code judge} reads a history: a file, or standard input if the file is {@code -}. */
public record HistorySource(Path file) {
    private static final List<String> FILE_NAMES = List.of("history.edn", "history.edn.gz");

    /** Finds the history in a run's folder, or the latest one in a store or in a workload's folder of a store. */
    static HistorySource find(Path path, String workload) {
        var given = new HistorySource(path);
        if (given.isStandardInput() || !Files.isDirectory(path)) {
            return given;
        }
        for (var folder : List.of(path, path.resolve(workload).resolve("latest"), path.resolve("latest"))) {
            for (var name : FILE_NAMES) {
                if (Files.isRegularFile(folder.resolve(name))) {
                    return new HistorySource(folder.resolve(name));
                }
            }
        }
        throw UserError.ofInput(path + " is a folder with no history.edn in it or in its `latest` run;"
                + " name the folder of a run, or a history file");
    }

    private boolean isStandardInput() {
        return file.toString().equals("-");
    }

    /** Returns the name for messages and results. */
    String name() {
        return isStandardInput() ? "standard input" : file.toString();
    }

    /** @throws bench.history.BadHistory if the content is not a history in this notation */
    public <A> Recording<A> read(Notation<A> notation) {
        // System.in is empty, because Bench keeps it from simulated nodes.
        try (var bytes = isStandardInput() ? new FileInputStream(FileDescriptor.in) : Files.newInputStream(file)) {
            return HistoryReader.read(bytes, notation);
        } catch (NoSuchFileException e) {
            throw UserError.ofInput("there is no file " + file);
        } catch (AccessDeniedException e) {
            throw UserError.ofInput(file + " cannot be read: permission denied");
        } catch (IOException e) {
            throw UserError.ofInput(name() + " cannot be read: " + e.getMessage());
        }
    }
}
