package workshop.exercise;

import bench.check.Target;
import bench.run.Arguments;
import bench.run.Stage;
import bench.run.Trial;
import bench.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import score.Goal;
import score.Limit;

/** Reads a list of exercises: the course's own, or an assignment. {@code docs/formats.adoc} describes the format. */
final class ExerciseFile {
    private static final int VERSION = 1;
    private static final List<String> KEYS = List.of(
            "id",
            "title",
            "summary",
            "task",
            "options",
            "limits",
            "goal",
            "points",
            "points_if_correct",
            "starter",
            "solution",
            "hints",
            "continues",
            "anomaly");
    private static final List<String> KEYS_OF_REFERENCE = List.of("id", "points");

    /** An id becomes the name of a class and of files. */
    private static final Pattern ID = Pattern.compile("(?=.{1,40}$)[0-9a-z]+(-[a-z][0-9a-z]*(-[0-9a-z]+)*)?");

    private final Path file;
    private final Optional<Catalog> course;
    private final List<Exercise> exercises = new ArrayList<>();

    /** @param course the catalog that an assignment builds on; empty for the course's own list */
    ExerciseFile(Path file, Optional<Catalog> course) {
        this.file = file;
        this.course = course;
    }

    /** @throws UserError at the first mistake */
    List<Exercise> read() {
        TomlTable top = TomlTable.read(file);
        requireVersion(top);
        top.allowOnly(List.of("version", "exercise"));
        for (TomlTable entry : top.tables("exercise")) {
            exercises.add(exercise(entry));
        }
        if (exercises.isEmpty()) {
            throw top.mistake(
                    "exercise", "there is no exercise. Add the lines [[exercise]] and id = \"3c\", for example.");
        }
        return exercises;
    }

    private void requireVersion(TomlTable top) {
        Optional<Integer> version = top.count("version");
        if (version.isEmpty() && course.isPresent()) {
            throw top.mistake("version", "the format's version is missing. Begin the file with: version = " + VERSION);
        }
        if (version.orElse(VERSION) != VERSION) {
            throw top.mistake(
                    "version",
                    "this copy of the course reads only version " + VERSION
                            + " of the format. Update the course, or write" + " version = " + VERSION
                            + ". A corrected assignment keeps that number.");
        }
    }

    private Exercise exercise(TomlTable entry) {
        if (entry.keys().contains("stage")) {
            throw entry.mistake("stage", "the id gives the stage, as in id = \"5c-durable\". Remove this line.");
        }
        entry.allowOnly(KEYS);
        String id = entry.requiredText("id");
        // Ids that differ only in hyphens would share a file where names ignore case.
        if (exercises.stream().anyMatch(other -> other.id().replace("-", "").equals(id.replace("-", "")))) {
            throw entry.mistake("id", "the exercise \"" + id + "\" is listed twice. Remove or rename one.");
        }
        int points = entry.count("points").orElse(1);
        Optional<Exercise> ofCourse = inCourse(id);
        if (ofCourse.isEmpty()) {
            return newExercise(entry, id, points);
        }
        for (String key : entry.keys()) {
            if (!KEYS_OF_REFERENCE.contains(key)) {
                throw entry.mistake(
                        key,
                        id + " is an exercise of the course, so only its points can change. To set " + key
                                + ", use a new id, such as \"" + id + "-hard\".");
            }
        }
        return ofCourse.get().worth(points);
    }

    private Exercise newExercise(TomlTable entry, String id, int points) {
        Stage stage = stage(entry, id);
        String task = entry.requiredText("task");
        Optional<Exercise> base = inCourse(stage.id());
        String title = entry.text("title")
                .or(() -> base.map(Exercise::title))
                .orElseGet(() -> entry.requiredText("title"))
                .replaceAll("\\s+", " ");
        List<String> options = options(entry, stage);
        Optional<Exercise> lendsStarter = base.filter(_ -> entry.text("starter").isEmpty());
        return new Exercise(
                id,
                kind(id, stage),
                title,
                entry.text("summary").orElse(title + "."),
                stage,
                options,
                entry.table("limits")
                        .map(table -> limits(table, measuredIn(stage, options)))
                        .orElse(List.of()),
                entry.table("goal")
                        .map(table -> goals(table, measuredIn(stage, options)))
                        .orElse(List.of()),
                points,
                pointsIfCorrect(entry, points),
                lendsStarter.map(Exercise::starter).orElseGet(() -> node(entry, "starter")),
                solution(entry, id, stage),
                task,
                entry.texts("hints"),
                continues(entry).or(() -> lendsStarter.map(Exercise::id)),
                entry.text("anomaly").orElse(""));
    }

    private static int pointsIfCorrect(TomlTable entry, int points) {
        String key = "points_if_correct";
        int partial = entry.count(key).orElse(0);
        if (partial > 0 && entry.table("limits").isEmpty()) {
            throw entry.mistake(key, key + " is for a node that misses a limit. Add limits, or remove this line.");
        }
        if (partial > points) {
            throw entry.mistake(key, key + " is more than the " + points + " of a pass. Lower it, or raise points.");
        }
        return partial;
    }

    private Exercise.Kind kind(String id, Stage stage) {
        if (course.isPresent()) {
            return Exercise.Kind.ASSIGNED;
        }
        if (id.equals(stage.id())) {
            return Exercise.Kind.STAGE;
        }
        return id.contains("-bug") ? Exercise.Kind.FIND_THE_BUG : Exercise.Kind.FURTHER;
    }

    private static Stage stage(TomlTable entry, String id) {
        return Stage.find(id.split("-", 2)[0])
                .filter(_ -> ID.matcher(id).matches())
                .orElseThrow(() -> entry.mistake(
                        "id",
                        "the id \"" + id + "\" must begin with a stage, and may add a short name in lower case, as in"
                                + " 5c-durable. The stages are "
                                + Stage.ALL.stream().map(Stage::id).collect(Collectors.joining(", ")) + "."));
    }

    /** Tests check the course's own options, which spares every verb the time to parse them. */
    private List<String> options(TomlTable entry, Stage stage) {
        List<String> words = entry.texts("options").stream()
                .flatMap(text -> Stream.of(text.split("\\s+")))
                .toList();
        return course.isEmpty() ? words : entry.interpret("options", () -> checked(words, stage));
    }

    private static List<String> checked(List<String> words, Stage stage) {
        String remedy =
                " Use only the options of check that shape a run, such as --faults crash, --rate 100, --latency 50 or"
                        + " --node-count 5.";
        if (words.stream().anyMatch(word -> word.startsWith("@"))) { // The parser would read the file that follows.
            throw new UserError("options cannot come from another file." + remedy);
        }
        List<String> options;
        try {
            options = Arguments.normalised(words);
        } catch (IllegalArgumentException e) {
            throw new UserError(e.getMessage() + "." + remedy);
        }
        if (options.contains("--workload")) {
            throw new UserError("the stage decides the workload." + remedy);
        }
        Target.requireMeaning(options, trials(stage, options));
        return options;
    }

    private static List<Trial> trials(Stage stage, List<String> options) {
        return Target.named(stage.id()).trials(options);
    }

    /** Returns a check that the first run has a limit's figure. As with options, tests check the course's own. */
    private UnaryOperator<Limit> measuredIn(Stage stage, List<String> options) {
        return course.isEmpty()
                ? UnaryOperator.identity()
                : limit -> limit.requireMeasuredIn(trials(stage, options).getFirst());
    }

    private static List<Goal> goals(TomlTable table, UnaryOperator<Limit> check) {
        return limits(table, check).stream()
                .map(limit -> table.interpret(limit.figure().key(), () -> Goal.toBeat(limit)))
                .toList();
    }

    private static List<Limit> limits(TomlTable table, UnaryOperator<Limit> check) {
        var limits = new ArrayList<Limit>();
        for (String key : table.keys()) {
            double value = table.number(key).orElseThrow();
            limits.add(table.interpret(key, () -> check.apply(Limit.of(key, value))));
        }
        limits.sort(Comparator.comparing(Limit::figure));
        return limits;
    }

    private Optional<Path> solution(TomlTable entry, String id, Stage stage) {
        if (entry.text("solution").isPresent()) {
            return Optional.of(node(entry, "solution"));
        }
        return switch (kind(id, stage)) {
            case STAGE -> Optional.of(file.getParent().resolveSibling(id + ".java"));
            case FURTHER -> Optional.of(node(entry, "solution"));
            case FIND_THE_BUG -> Optional.of(file.resolveSibling("solutions").resolve(entry.requiredText("starter")));
            case ASSIGNED -> Optional.empty();
        };
    }

    /** The solution may be missing, because an instructor hands out the assignment without it. */
    private Path node(TomlTable entry, String key) {
        String name = entry.requiredText(key);
        if (course.isEmpty()) {
            return file.resolveSibling(name).normalize();
        }
        return entry.interpret(key, () -> {
            Path node = AssignedNode.resolve(file, name);
            if (key.equals("starter") || Files.exists(node)) {
                AssignedNode.requireUsable(node);
            }
            return node;
        });
    }

    private Optional<String> continues(TomlTable entry) {
        Optional<String> id = entry.text("continues");
        if (id.isPresent()
                && inCourse(id.get()).isEmpty()
                && exercises.stream().map(Exercise::id).noneMatch(id.get()::equals)) {
            throw entry.mistake(
                    "continues",
                    "there is no exercise \"" + id.get()
                            + "\". Name one of the course, or an earlier one of this file.");
        }
        return id;
    }

    private Optional<Exercise> inCourse(String id) {
        return course.flatMap(catalog -> catalog.find(id));
    }
}
