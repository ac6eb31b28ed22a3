package tools.dist;

import bench.process.Children;
import bench.support.ExitCodes;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file of the course that git tracks.
 *
 * @param name its path from the top folder, with forward slashes
 * @param executable whether git records it as executable, which the file system cannot tell on Windows
 */
record TrackedFile(String name, boolean executable) {
    /** The top folder's files, and the course's own folders. A learner's folder stays out even if it is tracked. */
    private static final Pattern OF_THE_COURSE =
            Pattern.compile("[^./][^/]*|(\\.jbang|challenges|config|docs|shared|tests)/.*");

    private static final String EXECUTABLE_MODE = "100755 ";

    /**
     * Lists the tracked files that exist in the working tree. Leaves out symbolic links, which could lead anywhere.
     *
     * @throws UserError if {@code root} is not a git clone
     */
    static List<TrackedFile> in(Path root) throws IOException, InterruptedException {
        List<TrackedFile> files = Stream.of(index(root).split("\0"))
                .map(TrackedFile::parse)
                .distinct() // git lists a file with a merge conflict several times
                .filter(file -> OF_THE_COURSE.matcher(file.name).matches())
                .filter(file -> Files.isRegularFile(root.resolve(file.name), LinkOption.NOFOLLOW_LINKS))
                .toList();
        if (files.stream().noneMatch(file -> file.name.equals(OfflineCatalog.FILE))) {
            throw new UserError(
                    "git lists no files of the course in " + root + ". Run dist in a git clone of the repository;"
                            + " `git status` there shows whether git can read it.",
                    ExitCodes.UNAVAILABLE);
        }
        return files;
    }

    /** Parses a line of the form {@code MODE HASH STAGE<tab>NAME}. */
    private static TrackedFile parse(String line) {
        return new TrackedFile(line.substring(line.indexOf('\t') + 1), line.startsWith(EXECUTABLE_MODE));
    }

    private static String index(Path root) {
        ProcessBuilder command = new ProcessBuilder("git", "ls-files", "--stage", "-z")
                .directory(root.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try {
            Children.Finished git = Children.run(command);
            return git.exitCode() == 0 ? git.output() : "";
        } catch (IOException e) {
            throw new UserError("dist needs git to list the course's files. Install git.", ExitCodes.UNAVAILABLE);
        }
    }
}
