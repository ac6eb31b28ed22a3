package workshop.grading;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.source.NodeFiles;
import bench.source.NodeSource;
import bench.source.ScriptHeader;
import bench.source.SourceProblem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import text.Utf8;
import workshop.ExerciseSource;
import workshop.TextFiles;
import workshop.Workspace;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;

/** One learner's files, copied into a scratch folder and laid out as a workspace, however they were handed in. */
final class WorkingCopy {
    /** One byte more than a workspace's file may have, so that the judge can say that it is too large. */
    private static final int MAX_BYTES_READ = TextFiles.MAX_BYTES + 1;

    private static final Pattern COPIED = Pattern.compile("(?i).*\\.java|progress\\.json|assignment/assignment\\.toml");

    /** Folders of a workspace or an IDE that hold no answers. */
    private static final Pattern NO_ANSWERS =
            Pattern.compile("(^|/)(given|versions|shared/(node|kv)|assignment/starters|\\.[^/]+)/");

    /** What a browser, a file manager or Canvas adds to a name that is taken. */
    private static final Pattern COPY_NUMBER = Pattern.compile("( ?\\(\\d+\\)|-\\d+)(?=\\.java$)");

    private final Path folder;
    private final List<Entry> files;
    private final Map<String, Entry> answers = new HashMap<>();
    private final Set<Entry> recognised = new HashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final Optional<String> ungradedNote;
    private final boolean mayHaveLostAllWork;

    /** @param given the course's given code, which is supplied where the learner left it out */
    WorkingCopy(Path folder, List<Entry> handedIn, Archives archives, Catalog catalog, Map<Path, String> given)
            throws IOException {
        this.folder = folder;
        this.files = archives.expand(handedIn);
        for (Exercise exercise : catalog.exercises()) {
            chooseAnswer(exercise);
        }
        for (Exercise exercise : catalog.exercises()) {
            if (answers.containsKey(exercise.id())) {
                copySurroundings(answers.get(exercise.id()).folder());
            }
        }
        if (answers.isEmpty() && workspace().isPresent()) {
            copySurroundings(workspace().get() + "src/");
            Files.createDirectories(folder.resolve(Workspace.STATE_FOLDER));
        }
        for (Map.Entry<Path, String> part : given.entrySet()) {
            write(part.getKey(), part.getValue().getBytes(UTF_8));
        }
        archives.damage().forEach(damage -> notes.add(damage + "."));
        files.stream()
                .filter(WorkingCopy::isClosedFolder)
                .forEach(closed -> notes.add("The folder " + closed.path() + " cannot be read: permission denied."));
        mayHaveLostAllWork =
                !archives.damage().isEmpty() && catalog.exercises().stream().allMatch(this::isUnanswered);
        if (mayHaveLostAllWork) {
            notes.add(refusal("it has no other answer"));
        } else if (answers.isEmpty()) {
            String found = GradeSheet.firstFew(files.stream().map(Entry::path).toList());
            notes.add("No file is named like an exercise, such as "
                    + fileOf(catalog.exercises().getFirst()).getFileName() + ". "
                    + (files.isEmpty() ? "The submission is empty." : "The submission has " + found + "."));
        }
        ungradedNote = describeUngraded(catalog);
    }

    static String refusal(String reason) {
        return "The submission was not graded: " + reason + ". Hand in the src folder again, in a new zip.";
    }

    static Path fileOf(Exercise exercise) {
        return Path.of("src", ExerciseSource.className(exercise) + ".java");
    }

    Path folder() {
        return folder;
    }

    /** A workspace without an answer is not empty: it gets a row of exercises that were not started. */
    boolean isEmpty() {
        return mayHaveLostAllWork || (answers.isEmpty() && workspace().isEmpty());
    }

    private Optional<String> workspace() {
        return files.stream()
                .filter(file -> file.name().equals("progress.json")
                        && !NO_ANSWERS.matcher(file.path()).find())
                .map(Entry::folder)
                .findFirst();
    }

    Entry answer(Exercise exercise) {
        return answers.get(exercise.id());
    }

    /** Returns sentences about the choice of files. They name no path outside the submission. */
    List<String> notes() {
        return Stream.concat(notes.stream(), ungradedNote.stream()).toList();
    }

    /** Leaves out the files that were not graded, because they cannot have cost any points. */
    List<String> notesAtFullPoints() {
        return List.copyOf(notes);
    }

    /** Returns an exercise's file and those that it builds on. The judge reports any that cannot be read. */
    List<NodeSource> sources(Exercise exercise) {
        List<NodeSource> readable = List.of();
        try {
            readable = List.of(NodeSource.read(folder.resolve(fileOf(exercise))));
            return NodeFiles.inSubmission(readable.getFirst(), folder).all();
        } catch (SourceProblem _) {
            return readable;
        }
    }

    /** An edited file wins over the untouched starter, and then the file with the exact name. */
    private void chooseAnswer(Exercise exercise) throws IOException {
        String name = fileOf(exercise).getFileName().toString();
        List<Entry> candidates = files.stream()
                .filter(file -> couldAnswer(file, exercise))
                .sorted(Comparator.comparing((Entry file) -> !file.name().equals(name))
                        .thenComparing(file -> !file.folder().endsWith("src/"))
                        .thenComparing(file -> file.folder().length())
                        .thenComparing(Entry::path))
                .toList();
        if (candidates.isEmpty()) {
            return;
        }
        recognised.addAll(candidates);
        var texts = new HashSet<String>();
        var edited = new ArrayList<Entry>();
        for (Entry candidate : candidates) {
            String text = text(candidate);
            boolean isNew = texts.add(text);
            if (isNew && !ExerciseSource.isStarter(exercise, text)) {
                edited.add(candidate);
            }
        }
        Entry answer = edited.isEmpty() ? candidates.getFirst() : edited.getFirst();
        if (edited.size() > 1) {
            notes.add("Exercise " + exercise.id() + " has several possible answers: " + names(edited) + ". Only "
                    + answer.path() + " was graded.");
        } else if (!answer.name().equals(name)) {
            notes.add(answer.path() + " was graded as " + name + ".");
        }
        answers.put(exercise.id(), answer);
        write(fileOf(exercise), content(answer));
    }

    private static boolean couldAnswer(Entry file, Exercise exercise) {
        String name = "(?i)(.*[\\W_])?" + ExerciseSource.className(exercise) + "([\\W_].*)?\\.java(\\.txt)?";
        return file.name().matches(name) && !NO_ANSWERS.matcher(file.path()).find();
    }

    /** This folder of answers becomes {@code src}, and the files around it keep their places relative to it. */
    private void copySurroundings(String source) throws IOException {
        String root = source.replaceFirst("[^/]+/$", "");
        for (Entry file : files) {
            if (!file.path().startsWith(root) || answers.containsValue(file)) {
                continue;
            }
            String path = file.path().startsWith(source)
                    ? "src/" + file.path().substring(source.length())
                    : file.path().substring(root.length());
            if (COPIED.matcher(path).matches() && !path.matches("shared/(node|kv)/.*") && isUsable(file)) {
                String plain = COPY_NUMBER.matcher(file.path()).replaceFirst("");
                boolean isRenamed = !plain.equals(file.path())
                        && files.stream().map(Entry::path).noneMatch(plain::equals);
                noteClash(Path.of(path), file);
                write(Path.of(path), content(file));
                if (isRenamed) {
                    write(Path.of(COPY_NUMBER.matcher(path).replaceFirst("")), content(file));
                }
            }
        }
    }

    /** All exercises share one copy, so two helpers of one name cannot both be in it. */
    private void noteClash(Path path, Entry file) throws IOException {
        Path earlier = folder.resolve(path);
        boolean isHelper = file.hasExtension(".java") && !recognised.contains(file);
        if (isHelper && Files.isRegularFile(earlier) && !Arrays.equals(Files.readAllBytes(earlier), content(file))) {
            recognised.add(file);
            notes.add(file.path() + " was not used, because another file of that name came first.");
        }
    }

    /**
     * Returns what to copy, and notes a source that cannot be read whole. An accent in another encoding is usually in a
     * comment, where a replacement character does no harm.
     */
    private byte[] content(Entry file) throws IOException {
        byte[] bytes = read(file);
        if (!file.hasExtension(".java") && !file.hasExtension(".java.txt")) {
            return bytes;
        }
        byte[] valid = new String(bytes, UTF_8).getBytes(UTF_8);
        if (valid.length > TextFiles.MAX_BYTES) {
            notes.add(file.path() + " cannot be read, because it is larger than 1 MB.");
        } else if (!Arrays.equals(bytes, valid)) {
            notes.add(file.path() + " is not valid UTF-8, so some of its characters could not be read, and were"
                    + " replaced. Save it as UTF-8.");
        }
        return valid;
    }

    private static boolean isClosedFolder(Entry file) {
        return file.onDisk()
                .filter(path -> Files.isDirectory(path) && !Files.isReadable(path))
                .isPresent();
    }

    /** An editor's lock file may be a link that leads nowhere. */
    private static boolean isUsable(Entry file) {
        return file.onDisk().map(Files::isRegularFile).orElse(true);
    }

    /** Names every edited Java file that is neither an answer nor a part of one, in this assignment or another. */
    private Optional<String> describeUngraded(Catalog catalog) {
        Set<String> graded = catalog.exercises().stream()
                .flatMap(exercise -> sources(exercise).stream())
                .map(source -> TextFiles.normalized(source.text()).strip())
                .collect(Collectors.toSet());
        Set<String> otherAssignments = files.stream()
                .filter(file -> !recognised.contains(file) && isForAnotherAssignment(file, catalog))
                .flatMap(file -> Stream.concat(Stream.of(file.name()), helperNames(file)))
                .collect(Collectors.toSet());
        List<Entry> ungraded = files.stream()
                .filter(file -> !otherAssignments.contains(file.name()))
                .filter(file -> file.hasExtension(".java") || file.hasExtension(".java.txt"))
                .filter(file -> !recognised.contains(file)
                        && !NO_ANSWERS.matcher(file.path()).find())
                .filter(file -> isOtherWork(file, graded, catalog))
                .toList();
        return Optional.of("Not graded, because no assigned exercise has that name: " + names(ungraded) + ".")
                .filter(_ -> !ungraded.isEmpty());
    }

    /**
     * Recognises the course's exercises, and names such as {@code Stage4Cheap.java} for a stage that lacks no answer. But
     * if {@code 4-cheap} is assigned and has no answer, the learner may have solved it in {@code Stage4.java}.
     */
    private boolean isForAnotherAssignment(Entry file, Catalog catalog) {
        for (Exercise other : catalog.all()) {
            List<Exercise> ofStage = catalog.exercises().stream()
                    .filter(exercise -> exercise.stage().id().equals(other.id()))
                    .toList();
            if (couldAnswer(file, other)) {
                return ofStage.stream().noneMatch(exercise -> exercise.isAssigned() && isUnanswered(exercise));
            }
            boolean isStage = other.kind() == Exercise.Kind.STAGE;
            if (isStage
                    && ofStage.stream().noneMatch(this::isUnanswered)
                    && file.name().matches("Stage" + other.id() + "[A-Z].*")) {
                return true;
            }
        }
        return false;
    }

    private static Stream<String> helperNames(Entry file) {
        try {
            return new ScriptHeader(text(file)).sources().stream().map(path -> path.replaceFirst(".*/", ""));
        } catch (IOException _) {
            return Stream.empty();
        }
    }

    private static boolean isOtherWork(Entry file, Set<String> graded, Catalog catalog) {
        try {
            String text = text(file);
            boolean isStarter = catalog.all().stream()
                    .filter(exercise -> couldAnswer(file, exercise))
                    .anyMatch(exercise -> ExerciseSource.isStarter(exercise, text));
            return !isStarter && !graded.contains(text) && !text.contains("org.junit.");
        } catch (IOException _) {
            return isUsable(file);
        }
    }

    private boolean isUnanswered(Exercise exercise) {
        try {
            String text = TextFiles.normalized(Utf8.read(folder.resolve(fileOf(exercise))));
            return ExerciseSource.isStarter(exercise, text);
        } catch (IOException e) {
            return !answers.containsKey(exercise.id());
        }
    }

    private static String names(List<Entry> entries) {
        return entries.stream().map(Entry::path).collect(Collectors.joining(", "));
    }

    private static String text(Entry file) throws IOException {
        return TextFiles.normalized(Utf8.lenient(read(file))).strip();
    }

    private static byte[] read(Entry file) throws IOException {
        try (InputStream in = file.content().open()) {
            return in.readNBytes(MAX_BYTES_READ);
        }
    }

    private void write(Path path, byte[] content) throws IOException {
        Path file = folder.resolve(path);
        if (Files.notExists(file)) {
            Files.createDirectories(file.getParent());
            Files.write(file, content);
        }
    }
}
