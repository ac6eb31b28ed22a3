package workshop;

import bench.source.NodeFiles;
import bench.source.NodeSource;
import bench.source.ScriptHeader;
import bench.source.SourceProblem;
import bench.support.Folders;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import node.Json;
import workshop.exercise.Exercise;

/** An exercise's file and its helpers as they were at one moment, ready to become a {@link KeptVersion}. */
public final class Snapshot {
    private static final int MAX_NAME_LENGTH = 40;

    /** A name needs no quotes in a shell, and has no comma, which separates the files of a comparison. */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\d]([\\p{L}\\d._-]*[\\p{L}\\d])?");

    private static final Pattern LAUNCHER = Pattern.compile("\\A(///.*\"\\$0\"\\)/)([./]*jbang)(?=\")");

    private final Workspace workspace;
    private final Exercise exercise;

    /** The exercise's file comes first. */
    private final List<NodeSource> files;

    Snapshot(Workspace workspace, Exercise exercise, List<NodeSource> files) {
        this.workspace = workspace;
        this.exercise = exercise;
        this.files = files;
    }

    /** @throws UserError if the exercise's file or one of its helpers cannot be read */
    public static Snapshot of(Workspace workspace, Exercise exercise) {
        try {
            return new Snapshot(workspace, exercise, withHelpers(workspace.read(exercise)));
        } catch (IOException e) {
            throw Errors.input("This version cannot be kept: " + UserError.reason(e));
        } catch (SourceProblem e) {
            throw Errors.input("This version cannot be kept: " + e.getMessage());
        }
    }

    private static List<NodeSource> withHelpers(NodeSource source) throws SourceProblem {
        return NodeFiles.of(source).all();
    }

    /** Returns the kept version that has this very code, if there is one. */
    public Optional<KeptVersion> keptAs() {
        return KeptVersion.allOf(workspace, exercise).stream()
                .filter(this::hasSameCode)
                .findFirst();
    }

    boolean hasSameCode(KeptVersion version) {
        try {
            return withoutPaths(withHelpers(NodeSource.read(version.file()))).equals(withoutPaths(files));
        } catch (SourceProblem e) {
            return false; // A damaged version is no copy of anything.
        }
    }

    private static List<String> withoutPaths(List<NodeSource> sources) {
        return sources.stream()
                .map(source -> TextFiles.normalized(source.text())
                        .lines()
                        .filter(line -> !ScriptHeader.isSourcesLine(line))
                        .collect(Collectors.joining("\n")))
                .map(text -> LAUNCHER.matcher(text).replaceFirst("").stripTrailing())
                .toList();
    }

    /** Returns a sentence that says why a new version cannot have this name, or nothing if it can. */
    public Optional<String> objectionTo(String name) {
        if (name.length() > MAX_NAME_LENGTH || !NAME.matcher(name).matches()) {
            return Optional.of("Use up to " + MAX_NAME_LENGTH + " letters and digits, joined by - _ or a dot.");
        }
        return isTaken(name) ? Optional.of("There is already a version " + name + ".") : Optional.empty();
    }

    /** Some file systems ignore case, and the workspace may be cloned to one. */
    boolean isTaken(String name) {
        return Files.exists(KeptVersion.folderOf(workspace, exercise).resolve(name))
                || KeptVersion.allOf(workspace, exercise).stream()
                        .anyMatch(version -> version.name().equalsIgnoreCase(name));
    }

    /**
     * Copies the files into a new folder, which appears complete or not at all. The copies name each other in their
     * {@code //SOURCES} lines, so later edits of a helper or of the given code do not change the version.
     *
     * @throws UserError if there is an {@link #objectionTo} the name, or the files cannot be written
     */
    public KeptVersion keep(String name) {
        return keep(name, Optional.empty());
    }

    /** @param design the id of the course's design that these files are */
    KeptVersion keep(String name, Optional<String> design) {
        objectionTo(name).ifPresent(objection -> {
            throw Errors.usage(objection);
        });
        List<KeptVersion> earlier = KeptVersion.allOf(workspace, exercise);
        int number = earlier.isEmpty() ? 1 : earlier.getLast().number() + 1;
        Path folder = KeptVersion.folderOf(workspace, exercise).resolve(name);
        Path draft = folder.resolveSibling("." + UUID.randomUUID() + ".tmp");
        try {
            try {
                write(absolute(draft), new KeptVersion.Metadata(KeptVersion.Metadata.VERSION, number, design));
                Files.move(draft, folder);
            } finally {
                Folders.delete(draft);
            }
        } catch (IOException e) {
            throw Errors.output("cannot keep the version in " + folder, e);
        }
        return new KeptVersion(name, folder.resolve(files.getFirst().fileName()), number);
    }

    private void write(Path folder, KeptVersion.Metadata metadata) throws IOException {
        Map<Path, Path> copies = placesIn(folder);
        for (NodeSource file : files) {
            Path original = absolute(file.file());
            TextFiles.write(copies.get(original), relocated(file.text(), original, copies));
        }
        TextFiles.makeExecutable(folder.resolve(files.getFirst().fileName()));
        TextFiles.write(folder.resolve(KeptVersion.METADATA_FILE), Json.MAPPER.writeValueAsString(metadata) + "\n");
    }

    /** Maps each file to its copy: {@code util/A.java} keeps its path, and {@code ../given/B.java} loses the dots. */
    private Map<Path, Path> placesIn(Path folder) {
        Path sourceFolder = absolute(files.getFirst().file()).getParent();
        var copies = new HashMap<Path, Path>();
        for (NodeSource file : files) {
            Path original = absolute(file.file());
            String path = relative(sourceFolder, original).replaceFirst("^(\\.\\./)+", "");
            Path copy = folder.resolve(path);
            for (int number = 2; copies.containsValue(copy); number++) {
                copy = folder.resolve("helpers-" + number).resolve(path);
            }
            copies.put(original, copy);
        }
        return copies;
    }

    /** Rewrites the paths in a file's header. The kernel and the launcher are not copied, so they stay where they are. */
    private static String relocated(String text, Path original, Map<Path, Path> copies) {
        String withSources =
                new ScriptHeader(text).replaceWords("SOURCES", path -> relocatedPath(path, original, copies));
        return LAUNCHER.matcher(withSources)
                .replaceFirst(line ->
                        Matcher.quoteReplacement(line.group(1) + relocatedPath(line.group(2), original, copies)));
    }

    private static String relocatedPath(String path, Path original, Map<Path, Path> copies) {
        if (path.contains("://")) {
            return path;
        }
        Path newFolder = copies.get(original).getParent();
        int wildcard = path.indexOf('*'); // Windows has no Path with a wildcard.
        if (wildcard >= 0) {
            int nameStart = path.lastIndexOf('/', wildcard) + 1;
            Path target = absolute(original.resolveSibling(path.substring(0, nameStart)));
            return relative(newFolder, target) + "/" + path.substring(nameStart);
        }
        Path target = absolute(original.resolveSibling(path));
        return relative(newFolder, copies.getOrDefault(target, target));
    }

    private static String relative(Path folder, Path file) {
        var names = new ArrayList<String>();
        folder.relativize(file).forEach(name -> names.add(name.toString()));
        return String.join("/", names);
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
