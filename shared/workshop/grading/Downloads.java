package workshop.grading;

import bench.support.UserError;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import workshop.PlatformName;

/** Splits what the instructor names into learners: a folder or a zip holds one learner's work, or a whole class's. */
final class Downloads {
    private static final Pattern PART_OF_WORKSPACE = Pattern.compile("(?i)src|given|versions|shared");

    /**
     * What one learner handed in.
     *
     * @param folder where it is, as the instructor would write it
     * @param problem why its files cannot be listed
     */
    record HandIn(String folder, String name, List<Entry> files, Optional<String> problem) {}

    private final Archives archives;
    private final Map<String, HandIn> handIns = new LinkedHashMap<>();

    private Downloads(Archives archives) {
        this.archives = archives;
    }

    static List<HandIn> split(List<Path> paths, Archives archives) {
        var downloads = new Downloads(archives);
        paths.forEach(path -> downloads.add(path, paths.size() == 1));
        return List.copyOf(downloads.handIns.values());
    }

    /** @param isAlone false for one of several paths. Such a zip is a class only if a platform has named its parts. */
    private void add(Path path, boolean isAlone) {
        String shown = path.toString().isEmpty() ? "." : path.toString();
        String name = String.valueOf(path.toAbsolutePath().normalize().getFileName());
        if (Archives.CLUTTER.matcher(name).find()) {
            return;
        }
        try {
            boolean isFolder = Files.isDirectory(path);
            List<Entry> files = isFolder ? filesIn(path) : List.of(onDisk(name, path, path.toRealPath()));
            if (PlatformName.of(name).isPresent()) {
                addLearner(shown, name, files);
                return;
            }
            boolean isZip = !isFolder && files.getFirst().hasExtension(".zip") && Files.isRegularFile(path);
            List<Entry> contents = isZip ? archives.list(path) : files;
            if (!addClass(shown, contents, isZip && isAlone)) {
                addLearner(shown, name, contents);
            }
        } catch (IOException e) {
            String problem = Files.notExists(path)
                    ? "there is no folder or file " + shown + ". Check its name."
                    : WorkingCopy.refusal(UserError.reason(e));
            handIns.put(shown, new HandIn(shown, PlatformName.learnerIn(shown), List.of(), Optional.of(problem)));
        }
    }

    /** Returns false if these are the files of one learner. */
    private boolean addClass(String folder, List<Entry> files, boolean isOnlyZip) {
        Map<String, List<Entry>> parts =
                files.stream().collect(Collectors.groupingBy(Entry::top, TreeMap::new, Collectors.toList()));
        if (isClass(folder, parts, isOnlyZip)) {
            parts.forEach((name, ofPart) -> addLearner(
                    folder + "/" + name,
                    name,
                    ofPart.stream().map(Entry::belowTop).toList()));
            return true;
        }
        boolean isWrapped = parts.size() == 1
                && !PART_OF_WORKSPACE.matcher(files.getFirst().top()).matches()
                && files.stream().noneMatch(file -> file.folder().isEmpty());
        return isWrapped
                && addClass(
                        folder + "/" + files.getFirst().top(),
                        files.stream().map(Entry::belowTop).toList(),
                        isOnlyZip);
    }

    private static boolean isClass(String folder, Map<String, List<Entry>> parts, boolean isOnlyZip) {
        long fromPlatform = parts.keySet().stream()
                .filter(name -> PlatformName.of(name).isPresent())
                .count();
        if (fromPlatform * 2 > parts.size()) {
            return true;
        }
        if (parts.isEmpty() || parts.keySet().stream().anyMatch(PART_OF_WORKSPACE.asMatchPredicate())) {
            return false;
        }
        return folder.endsWith(PlatformName.CLASSROOM_SUFFIX) || (isOnlyZip && haveLikeWork(parts.values()));
    }

    /** Classmates hand in zips, or files of the same name. One learner's folders for different exercises do not. */
    private static boolean haveLikeWork(Collection<List<Entry>> parts) {
        Set<String> seen = new HashSet<>();
        long withWork = 0;
        boolean isAlike = false;
        for (List<Entry> part : parts) {
            Set<String> sources = part.stream()
                    .filter(file -> file.hasExtension(".java") && !file.folder().isEmpty())
                    .map(Entry::name)
                    .collect(Collectors.toSet());
            boolean hasZip = part.stream().anyMatch(file -> file.hasExtension(".zip"));
            if (hasZip || !sources.isEmpty()) {
                withWork++;
            }
            isAlike |= hasZip || !Collections.disjoint(seen, sources);
            seen.addAll(sources);
        }
        return withWork > 1 && isAlike;
    }

    /** A platform may spread one learner's work over several files and folders, which are joined here. */
    private void addLearner(String path, String name, List<Entry> files) {
        Optional<PlatformName> platform = PlatformName.of(name).filter(_ -> path.endsWith(name));
        String parent = platform.isPresent() ? path.substring(0, path.length() - name.length()) : "";
        String ownName = platform.map(PlatformName::file).orElse("");
        String folder = ownName.isEmpty() ? path : parent + platform.get().prefix();
        String learner = PlatformName.learnerIn(path.endsWith(name) ? path : name);
        HandIn handIn = handIns.computeIfAbsent(
                platform.map(known -> parent + known.key()).orElse(path),
                _ -> new HandIn(folder, learner, new ArrayList<>(), Optional.empty()));
        for (Entry file : files) {
            handIn.files().add(file.path().equals(name) && !ownName.isEmpty() ? file.at(ownName) : file);
        }
    }

    private static List<Entry> filesIn(Path folder) throws IOException {
        Path real = folder.toRealPath();
        var files = new ArrayList<Entry>();
        Files.walkFileTree(real, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                Path relative = real.relativize(file);
                String path = relative.toString().replace('\\', '/');
                if (!Archives.CLUTTER.matcher(path).find()) {
                    files.add(onDisk(path, folder.resolve(relative), real));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return visitFile(file, null); // An unreadable folder must not end the listing of a whole class.
            }
        });
        files.sort(Comparator.comparing(Entry::path));
        return files;
    }

    /** @param root what was named. In a class's folder, a link must not lead to a classmate either. */
    private static Entry onDisk(String path, Path file, Path root) {
        return new Entry(path, 0, Optional.of(file), () -> {
            Path own = path.contains("/") ? root.resolve(path.split("/")[0]) : root;
            boolean leavesFolder =
                    Files.isSymbolicLink(file) && !file.toRealPath().startsWith(own);
            if (leavesFolder || !Files.isRegularFile(file)) {
                throw new IOException(file.getFileName() + " is a link out of its folder, or not a regular file");
            }
            return Files.newInputStream(file);
        });
    }
}
