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
import java.util.HashMap;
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
import workshop.PlatformName.Platform;

/** Splits what the instructor names into learners: a folder or a zip holds one learner's work, or a whole class's. */
final class Downloads {
    private static final Pattern PART_OF_WORKSPACE = Pattern.compile("(?i)src|given|versions|shared");
    private static final Pattern HIDDEN_OR_UNNAMED = Pattern.compile("(\\..*)?");

    /**
     * What one learner handed in.
     *
     * @param folder where it is, as the instructor would write it
     * @param platformNames what Moodle or Canvas has called its files or folders
     * @param problem why its files cannot be listed
     */
    record HandIn(
            String folder,
            String name,
            List<Entry> files,
            List<PlatformName> platformNames,
            Optional<String> problem) {}

    private final Archives archives;
    private final Map<String, HandIn> handIns = new LinkedHashMap<>();

    private Downloads(Archives archives) {
        this.archives = archives;
    }

    static List<HandIn> split(List<Path> paths, Archives archives) {
        var downloads = new Downloads(archives);
        var platformNames = new HashMap<String, PlatformName>();
        paths.stream()
                .collect(Collectors.groupingBy(
                        path -> String.valueOf(path.toAbsolutePath().normalize().getParent()),
                        Collectors.mapping(Downloads::nameOf, Collectors.toSet())))
                .forEach((folder, names) -> platformNames.putAll(platformNames(folder, names)));
        for (Path path : paths) {
            downloads.add(path, Optional.ofNullable(platformNames.get(nameOf(path))), paths.size() == 1);
        }
        return List.copyOf(downloads.handIns.values());
    }

    private static String nameOf(Path path) {
        return String.valueOf(path.toAbsolutePath().normalize().getFileName());
    }

    private static Map<String, PlatformName> platformNames(String folder, Set<String> names) {
        return areRepositories(folder, names) ? Map.of() : PlatformName.among(names);
    }

    /** Whether most names are as GitHub Classroom gives them in this folder or zip. */
    private static boolean areRepositories(String folder, Set<String> names) {
        String unpacked = PlatformName.withoutZip(folder);
        long withSlug = names.stream()
                .filter(name -> name.endsWith("-" + PlatformName.lastName(unpacked + "/" + name)))
                .count();
        return withSlug * 2 > names.size();
    }

    /**
     * The contents decide whether a path is a class, since its name may only look like a learner's in Canvas.
     *
     * @param isAlone false for one of several paths. Such a zip is a class only if a platform has named its parts.
     */
    private void add(Path path, Optional<PlatformName> platform, boolean isAlone) {
        String shown = path.toString().isEmpty() ? "." : path.toString();
        String name = nameOf(path);
        if (Archives.CLUTTER.matcher(name).find()) {
            return;
        }
        List<Entry> files = List.of();
        try {
            files = Files.isDirectory(path) ? filesIn(path) : List.of(onDisk(name, path, path.toRealPath()));
            boolean isZip = Files.isRegularFile(path) && files.getFirst().hasExtension(".zip");
            List<Entry> contents = isZip ? archives.list(path) : files;
            boolean isMoodleLearner = platform.filter(known -> known.platform() == Platform.MOODLE)
                    .isPresent();
            boolean mayBeClass = !isMoodleLearner && (isZip || Files.isDirectory(path));
            if (!mayBeClass || !addClass(shown, contents, isZip && isAlone)) {
                addLearner(shown, name, platform, platform.isPresent() ? files : contents);
            }
        } catch (IOException e) {
            if (platform.isPresent() && !files.isEmpty()) {
                addLearner(shown, name, platform, files); // A damaged zip joins the learner's other files.
                return;
            }
            String problem = Files.notExists(path)
                    ? "there is no folder or file " + shown + ". Check its name."
                    : WorkingCopy.refusal(UserError.reason(e));
            handIns.put(
                    shown,
                    new HandIn(shown, PlatformName.learnerIn(shown), List.of(), List.of(), Optional.of(problem)));
        }
    }

    /** Returns false if these are the files of one learner. */
    private boolean addClass(String folder, List<Entry> entries, boolean isOnlyZip) {
        Map<String, List<Entry>> parts = entries.stream()
                .filter(entry -> entry.isFile()
                        || !HIDDEN_OR_UNNAMED.matcher(entry.top()).matches())
                .collect(Collectors.groupingBy(Entry::top, TreeMap::new, Collectors.toList()));
        Map<String, PlatformName> named = new HashMap<>(platformNames(folder, parts.keySet()));
        boolean hasOnlyFolders = entries.stream()
                .noneMatch(entry -> entry.isFile() && entry.folder().isEmpty());
        if (hasOnlyFolders && (isOnlyZip || parts.size() == 1)) {
            named.values().removeIf(name -> name.platform() == Platform.CANVAS); // Its download has no folders.
        }
        if (named.size() * 2 > parts.size() || isOtherClass(folder, parts, isOnlyZip)) {
            parts.forEach((name, ofPart) ->
                    addLearner(folder + "/" + name, name, Optional.ofNullable(named.get(name)), belowTop(ofPart)));
            return true;
        }
        if (parts.size() > 1) {
            parts.values().removeIf(part -> part.stream().noneMatch(Entry::isFile));
        }
        if (parts.size() != 1) {
            return false;
        }
        String top = parts.keySet().iterator().next();
        boolean isWrapped = !PART_OF_WORKSPACE.matcher(top).matches()
                && parts.get(top).stream().noneMatch(entry -> entry.folder().isEmpty());
        return isWrapped && addClass(folder + "/" + top, belowTop(parts.get(top)), isOnlyZip);
    }

    private static List<Entry> belowTop(List<Entry> part) {
        return part.stream().map(Entry::belowTop).toList();
    }

    private static boolean isOtherClass(String folder, Map<String, List<Entry>> parts, boolean isOnlyZip) {
        if (parts.isEmpty() || parts.keySet().stream().anyMatch(PART_OF_WORKSPACE.asMatchPredicate())) {
            return false;
        }
        boolean isClassroom = folder.endsWith(PlatformName.CLASSROOM_SUFFIX) || areRepositories(folder, parts.keySet());
        boolean wrapsClassroom =
                parts.size() == 1 && parts.keySet().iterator().next().endsWith(PlatformName.CLASSROOM_SUFFIX);
        return (isClassroom && !wrapsClassroom) || (isOnlyZip && haveLikeWork(parts.values()));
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
    private void addLearner(String path, String name, Optional<PlatformName> named, List<Entry> files) {
        Optional<PlatformName> platform = named.filter(_ -> path.endsWith(name));
        String parent = platform.isPresent() ? path.substring(0, path.length() - name.length()) : "";
        String ownName = platform.map(PlatformName::file).orElse("");
        String folder = ownName.isEmpty() ? path : parent + platform.get().prefix();
        String lastName = PlatformName.lastName(path.endsWith(name) ? path : name);
        String plainName = name.endsWith(lastName) ? PlatformName.withoutZip(lastName) : PlatformName.learnerIn(path);
        String learner = named.map(PlatformName::learner).orElse(plainName);
        HandIn handIn = handIns.computeIfAbsent(
                platform.map(known -> parent + known.learner() + "_" + known.id())
                        .orElse(path),
                _ -> new HandIn(folder, learner, new ArrayList<>(), new ArrayList<>(), Optional.empty()));
        named.ifPresent(handIn.platformNames()::add);
        for (Entry file : files) {
            handIn.files().add(file.path().equals(name) && !ownName.isEmpty() ? file.at(ownName) : file);
        }
    }

    private static List<Entry> filesIn(Path folder) throws IOException {
        Path real = folder.toRealPath();
        var files = new ArrayList<Entry>();
        Files.walkFileTree(real, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return add(directory, "/");
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                return add(file, "");
            }

            private FileVisitResult add(Path file, String suffix) {
                Path relative = real.relativize(file);
                String path = relative.toString().replace('\\', '/') + suffix;
                files.add(onDisk(Archives.withoutClutter(path), folder.resolve(relative), real));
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
