package workshop.watch;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Notices when a node's file, or one that it names in {@code //SOURCES}, has been saved.
 *
 * <p>It polls, because file events are slow on macOS and do not cross into containers or network drives. A change
 * counts once the files have stopped changing, so a save by rename or in several writes counts once.
 */
final class SaveWatcher {
    static final Duration POLL_INTERVAL = Duration.ofMillis(40);

    private static final int QUIET_POLLS = 2;

    /** A file that is missing or empty is probably in the middle of being saved. */
    private static final int QUIET_POLLS_WITHOUT_CONTENT = 15;

    private final Path file;
    private final Map<Path, Optional<Version>> reported = new HashMap<>();
    private Map<Path, Optional<Version>> latest = Map.of();
    private int quietPolls;

    private record Version(FileTime modified, long size, Object fileKey) {}

    SaveWatcher(Path file) {
        this.file = file;
        reported.put(file, version(file));
    }

    /** Also watches the helper files that {@code source} names. */
    void follow(NodeSource source) {
        try {
            for (NodeSource helper : source.companions()) {
                reported.computeIfAbsent(helper.file(), SaveWatcher::version);
            }
        } catch (SourceProblem e) {
            // The judge reports the missing helper, and the next save tries again.
        }
    }

    /** Call this once per {@link #POLL_INTERVAL}. Returns whether a save has just finished. */
    boolean poll() {
        var current = new HashMap<Path, Optional<Version>>();
        reported.keySet().forEach(watched -> current.put(watched, version(watched)));
        quietPolls = current.equals(latest) ? Math.min(quietPolls + 1, QUIET_POLLS_WITHOUT_CONTENT) : 0;
        latest = current;
        boolean hasContent =
                current.get(file).filter(version -> version.size() > 0).isPresent();
        if (current.equals(reported) || quietPolls < (hasContent ? QUIET_POLLS : QUIET_POLLS_WITHOUT_CONTENT)) {
            return false;
        }
        reported.putAll(current);
        return true;
    }

    private static Optional<Version> version(Path file) {
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return Optional.of(new Version(attributes.lastModifiedTime(), attributes.size(), attributes.fileKey()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
