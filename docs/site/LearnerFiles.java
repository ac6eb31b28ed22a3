package site;

import bench.source.ScriptHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import text.Utf8;
import workshop.notebook.Draft;

/**
 * The files of a workspace that its notebook may show. The course's files are never among them, and neither is the given
 * code, because both hold solutions. All paths are relative to the workspace.
 */
final class LearnerFiles {
    private static final long MAX_BYTES = 16 << 20;
    private static final List<Path> KERNEL = List.of(Path.of("shared", "node"), Path.of("shared", "kv"));

    /** The name of a version is the learner's choice, so it does not count. */
    private static final Pattern FROM_COURSE = Pattern.compile("(versions/[^/]+/[^/]+/)?+(.*/)?(given|challenges)/.*");

    private final Path workspace;
    private final Path course;
    private final Map<Path, byte[]> drafts = new HashMap<>();

    LearnerFiles(Path workspace, Path course) throws IOException {
        this.workspace = workspace.toRealPath();
        this.course = course.toRealPath();
    }

    Path workspace() {
        return workspace;
    }

    /** Shows a draft in place of its file, which need not exist. */
    void add(Draft draft) {
        drafts.put(workspace.relativize(draft.file()), draft.content());
    }

    boolean isDraft(Path file) {
        return drafts.containsKey(file);
    }

    /** Returns the file that {@code path} names from the file {@code origin}, if it may be shown. */
    Optional<Path> find(Path origin, String path) {
        try {
            Path file = origin.resolveSibling(path).normalize();
            boolean isNewDraft = isDraft(file) && Files.notExists(workspace.resolve(file));
            return isNewDraft || mayShow(workspace.resolve(file).toRealPath()) ? Optional.of(file) : Optional.empty();
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    private boolean mayShow(Path realPath) throws IOException {
        boolean isInCourseBelowWorkspace = course.startsWith(workspace) && realPath.startsWith(course);
        return realPath.startsWith(workspace)
                && !isInCourseBelowWorkspace
                && !FROM_COURSE
                        .matcher(withSlashes(workspace.relativize(realPath)))
                        .matches()
                && Files.isRegularFile(realPath)
                && Files.size(realPath) <= MAX_BYTES;
    }

    /** Returns a node's file, followed by the helpers in its {@code //SOURCES} that may be shown, without the kernel. */
    List<Path> withHelpers(Path node) throws IOException {
        var found = new ArrayList<>(List.of(node));
        for (int next = 0; next < found.size(); next++) {
            Path file = found.get(next);
            for (String path : new ScriptHeader(text(file)).sources()) {
                find(file, path)
                        .filter(helper -> isJava(helper)
                                && KERNEL.stream().noneMatch(helper::startsWith)
                                && !found.contains(helper))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    byte[] bytes(Path file) throws IOException {
        return isDraft(file) ? drafts.get(file) : Files.readAllBytes(workspace.resolve(file));
    }

    /** Returns a file's text with LF line endings. A byte that is not UTF-8 becomes a replacement character. */
    String text(Path file) throws IOException {
        return Utf8.lenient(bytes(file)).replace("\r\n", "\n");
    }

    static boolean isJava(Path file) {
        return file.toString().endsWith(".java");
    }

    static String withSlashes(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/");
    }
}
