package workshop;

import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import workshop.exercise.Exercise;

/** An exercise's starter and solution, adapted from the course's files so that they run in a workspace. */
public final class ExerciseSource {
    private static final Pattern MAIN = Pattern.compile("^(//MAIN[ \\t]+(?:\\S+\\.)?)([^\\s.]+)", Pattern.MULTILINE);
    private static final Pattern PATH_TO_ROOT = Pattern.compile("(?:\\.\\./)+(?=jbang\"|shared/(?:node|kv)/)");
    private static final Pattern BOOK_TAG = Pattern.compile("^[ \\t]*// (?:tag|end)::.*\\n", Pattern.MULTILINE);

    private ExerciseSource() {}

    /**
     * Returns {@code Stage3c} for the exercise {@code 3c}, and {@code Stage3cBug} for {@code 3c-bug}. The file is named
     * after this class, because Eclipse ignores a source file whose name is not a Java identifier.
     */
    static String className(Exercise exercise) {
        var words = exercise.id().split("-");
        var name = new StringBuilder("Stage").append(words[0]);
        for (int i = 1; i < words.length; i++) {
            name.append(Character.toUpperCase(words[i].charAt(0))).append(words[i].substring(1));
        }
        return name.toString();
    }

    public static String starter(Exercise exercise) {
        return adapted(exercise.starter(), exercise);
    }

    /** Returns the solution in a form that can replace the learner's file. */
    public static String solution(Exercise exercise) {
        return adapted(exercise.solution(), exercise);
    }

    /** Returns the class in the {@code //MAIN} directive, without its package. */
    static Optional<String> mainClass(String source) {
        var directive = MAIN.matcher(source);
        return directive.find() ? Optional.of(directive.group(2)) : Optional.empty();
    }

    /** Renames types, in the code and in the {@code //MAIN} directive. */
    static String renamed(JavaText source, Map<String, String> newNames) {
        var code = source.renamed(newNames);
        return MAIN.matcher(code).replaceAll(directive -> {
            var name = newNames.getOrDefault(directive.group(2), directive.group(2));
            return Matcher.quoteReplacement(directive.group(1) + name);
        });
    }

    /** Makes the {@code //MAIN} directive name another class of the same package. */
    static String withMainClass(String source, String className) {
        return MAIN.matcher(source).replaceAll("$1" + className);
    }

    private static String adapted(Path file, Exercise exercise) {
        String source;
        List<JavaText.Type> ownTypes;
        try {
            source = SingleFile.read(file);
            ownTypes = new JavaText(TextFiles.read(file)).topLevelTypes();
        } catch (IOException e) {
            throw UserError.ofInput("the course is incomplete: " + UserError.reason(e) + ". Install it again.");
        }
        source = PATH_TO_ROOT.matcher(source).replaceAll("../");
        source = BOOK_TAG.matcher(source).replaceAll("");
        var mainClass = mainClass(source).orElseThrow(() -> new IllegalStateException(file + " has no //MAIN line"));
        var code = new JavaText(source);
        Map<String, String> newNames = partNames(code, ownTypes, exercise);
        newNames.put(mainClass, className(exercise));
        return renamed(code, newNames);
    }

    /** Maven and IDEs compile all exercises together, so the part {@code RaftLog} becomes {@code RaftLog8c} in 8c. */
    private static Map<String, String> partNames(JavaText source, List<JavaText.Type> ownTypes, Exercise exercise) {
        String suffix = className(exercise).substring("Stage".length());
        var newNames = new HashMap<String, String>();
        source.topLevelTypes().forEach(type -> newNames.put(type.name(), type.name() + suffix));
        ownTypes.forEach(type -> newNames.remove(type.name()));
        return newNames;
    }
}
