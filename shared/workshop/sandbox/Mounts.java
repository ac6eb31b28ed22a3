package workshop.sandbox;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lays out the file system of a {@link Sandbox}, as options of bubblewrap. */
final class Mounts {
    /** The size of each writable folder, whose files are in memory. */
    static final long WRITABLE_BYTES = 256L << 20;

    private enum Kind {
        /** A file or folder of the machine, read-only. */
        VISIBLE,
        /** An empty folder that ends with the sandbox. */
        WRITABLE,
        /**
         * A read-only folder in a writable one, on the way to other mounts. A node could rename an ordinary folder, and
         * put its own files in place of the JDK's or the judge's.
         */
        PINNED
    }

    /** A folder sorts before its contents, which is the order in which to mount them. */
    private final SortedMap<Path, Kind> mounts = new TreeMap<>();

    /** All paths are absolute and normalised. */
    Mounts(Collection<Path> visible, Collection<Path> writable) {
        visible.stream().sorted().forEach(path -> addUnlessVisible(path, Kind.VISIBLE));
        writable.stream()
                .filter(path -> path.getParent() != null)
                .forEach(path -> addUnlessVisible(path, Kind.WRITABLE));
        for (Path path : List.copyOf(mounts.keySet())) {
            for (Path step = path; step.getParent() != null; step = step.getParent()) {
                if (mounts.get(step.getParent()) == Kind.WRITABLE) {
                    mounts.putIfAbsent(step, Kind.PINNED);
                }
            }
        }
    }

    private void addUnlessVisible(Path path, Kind kind) {
        if (mounts.entrySet().stream()
                .noneMatch(mount -> mount.getValue() == Kind.VISIBLE && path.startsWith(mount.getKey()))) {
            mounts.put(path, kind);
        }
    }

    /** {@code /proc} is read-only too, because a node could write to the judge's memory there. */
    List<String> options() {
        var options = new ArrayList<>(List.of("--proc", "/proc", "--dev", "/dev"));
        var readOnly = new ArrayList<>(List.of("/", "/proc", "/dev"));
        mounts.forEach((path, kind) -> {
            String name = path.toString();
            switch (kind) {
                case VISIBLE -> options.addAll(List.of("--ro-bind-try", name, name));
                case WRITABLE -> options.addAll(List.of("--size", String.valueOf(WRITABLE_BYTES), "--tmpfs", name));
                case PINNED -> {
                    options.addAll(List.of("--tmpfs", name));
                    readOnly.add(name);
                }
            }
        });
        readOnly.forEach(name -> options.addAll(List.of("--remount-ro", name)));
        return options;
    }
}
