package workshop;

import bench.run.Stage;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import workshop.exercise.Catalog;

/** Recognises a file of the course or the assignment, apart from comments, layout and the name of its class. */
public final class PublishedFiles {
    private final Path course;
    private final Catalog catalog;

    /** For each stage that has been asked about, the names of the files by their canonical code. */
    private final Map<Stage, Map<String, String>> namesByStage = new HashMap<>();

    public PublishedFiles(Path course, Catalog catalog) {
        this.course = course;
        this.catalog = catalog;
    }

    /** Returns the name of the published file that has the same code. That does not say who wrote either. */
    synchronized Optional<String> sameAs(Path file, Stage stage) {
        return code(file).map(namesByStage.computeIfAbsent(stage, this::index)::get);
    }

    /** Covers all stages with the same number, since 5b's code also runs as 5c. The stage's own files win a tie. */
    private Map<String, String> index(Stage stage) {
        var names = new HashMap<String, String>();
        try (Stream<Path> files = Files.walk(course.resolve("challenges"))) {
            List<Path> related = files.filter(file ->
                            file.getFileName().toString().matches(stage.id().charAt(0) + ".*\\.java"))
                    .sorted(Comparator.comparing((Path file) ->
                                    !file.getFileName().toString().startsWith(stage.id()))
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
            for (Path file : related) {
                code(file)
                        .ifPresent(code ->
                                names.putIfAbsent(code, course.relativize(file).toString()));
            }
        } catch (IOException e) {
            throw Errors.input("the course is incomplete: " + UserError.reason(e) + ". Install it again.");
        }
        for (Path file : catalog.assignedNodes()) {
            code(file).ifPresent(code -> names.putIfAbsent(code, file.toString()));
        }
        return names;
    }

    /** Returns a file's code without its comments, its layout and the name of its class. */
    public static Optional<String> code(Path file) {
        try {
            return Optional.of(new JavaText(TextFiles.read(file)).canonical());
        } catch (IOException e) {
            return Optional.empty(); // The judge explains what is wrong with the file.
        }
    }
}
