package workshop;

import bench.source.JacksonVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import workshop.exercise.Exercise;

/** Recognises an untouched starter, even one that an earlier release put into the workspace. */
public final class StarterVersions {
    /** A passage of a starter, as it reads now and as a release had it. */
    private record Rewording(String current, String earlier) {}

    private static final List<Rewording> REWORDINGS = List.of(
            new Rewording(
                    "would be right on a single node that served one request at a time.",
                    "would be right if this node were the store's only client. It is one of three."),
            new Rewording(
                    "has finished. It is also ordered by\n                // itself, so two transactions that write the"
                            + " same two keys can each win one of them.",
                    "has finished."),
            new Rewording(
                    "different values. Make them converge.",
                    "different values. Make them converge. To judge the\n"
                            + " * node with {@code check}, add {@code --strict}."));

    /** For a starter's file, the files that hold what earlier releases handed out in its place. */
    private static final Map<String, List<String>> REPLACED =
            Map.of("5c-log.java", List.of("5c-prefix-log.java", "workspace/earlier-5c-log.template"));

    private StarterVersions() {}

    /** Whether {@code text} is the exercise's starter, apart from white space at its ends and Jackson's line. */
    public static boolean isUntouched(Exercise exercise, String text) {
        return matches(ExerciseSource.starter(exercise), text) || isReplaced(exercise, text);
    }

    /** Whether {@code text} is an untouched starter that the exercise's task and hints no longer describe. */
    static boolean isReplaced(Exercise exercise, String text) {
        Path file = exercise.starter();
        return ExerciseSource.hasCoursesStarter(exercise)
                && REPLACED.getOrDefault(String.valueOf(file.getFileName()), List.of()).stream()
                        .anyMatch(earlier ->
                                matches(ExerciseSource.starter(exercise, file.resolveSibling(earlier)), text));
    }

    private static boolean matches(String original, String text) {
        String starter = JacksonVersion.withoutLine(original).strip();
        String stripped = JacksonVersion.withoutLine(text).strip();
        return stripped.equals(starter)
                || REWORDINGS.stream()
                        .map(rewording -> starter.replace(rewording.current(), rewording.earlier()))
                        .anyMatch(stripped::equals);
    }
}
