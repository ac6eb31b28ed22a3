package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import score.Experiments;

/**
 * A command in the header of a page that produces something the page shows. For example, {@code :replay-clock: ./jbang
 * check ...} produces the diagram of a failure. The beginning of the attribute's name selects the kind of recipe.
 * A table or a transcript is a {@link Result}, which the page shows in a part named {@code output of {replay-clock}}.
 *
 * @param page the name of the page, such as {@code 3d}
 * @param name the name of the attribute, such as {@code replay-clock}
 */
public record Recipe(String page, String name, Kind kind, String command) {
    private static final String LAUNCHER = "./jbang ";
    private static final Pattern ATTRIBUTE = Pattern.compile("^:([\\w-]+): (\\./jbang .*?)\\s*$", Pattern.MULTILINE);

    /** What a recipe produces. */
    public enum Kind {
        /** Like {@link #TABLE}, from real processes. The result depends on the machine. */
        REAL("measure-real"),
        /**
         * AsciiDoc from simulated runs. The command writes it to the file that its last word names, or else, for
         * {@code :measure-NAME:}, to {@code docs/measured/stages/PAGE-NAME.adoc}.
         */
        TABLE("measure"),
        /** Further columns for the chapter's tables. The command writes them to the file of its {@link Experiments}. */
        EXPERIMENTS("experiments"),
        /** A plot and a table of the command's runs, for {@code :plot-KIND:}; see {@link RunPictures}. */
        PLOT("plot-"),
        /** The explanation, the diagram and the report of a failing run, in {@code docs/measured/failures}. */
        FAILURE("replay"),
        /** A transcript of the command, for {@code :output-NAME:}. */
        OUTPUT("output-");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }

        private static Optional<Kind> of(String name) {
            return Stream.of(values())
                    .filter(kind -> name.startsWith(kind.prefix))
                    .findFirst();
        }
    }

    /** Returns the recipes of these pages, in order. */
    public static List<Recipe> of(Path root, List<Course.Entry> pages) throws IOException {
        var recipes = new ArrayList<Recipe>();
        for (Course.Entry page : pages) {
            String text = Files.readString(root.resolve(page.source()));
            for (MatchResult attribute : ATTRIBUTE.matcher(text).results().toList()) {
                String name = attribute.group(1);
                Kind.of(name).ifPresent(kind -> recipes.add(new Recipe(page.name(), name, kind, attribute.group(2))));
            }
        }
        return recipes;
    }

    /** Returns the verb and its arguments. */
    public List<String> words() {
        return List.of(command.substring(LAUNCHER.length()).split(" +"));
    }

    /** Returns the arguments that follow the verb. */
    List<String> arguments() {
        return words().subList(1, words().size());
    }

    /** Returns the file with this extension that the result is written to, relative to the repository. */
    public Path file(String extension) {
        return switch (kind) {
            case PLOT -> Measurement.STAGES.resolve(name.replaceFirst("plot", page) + extension);
            case EXPERIMENTS -> Path.of(Experiments.file(page));
            case FAILURE ->
                Measurement.FAILURES.resolve(arguments().getFirst().replaceAll(".*/|\\.java$", "") + extension);
            case OUTPUT -> Measurement.FOLDER.resolve(name.substring("output-".length()) + extension);
            case REAL, TABLE ->
                command.endsWith(extension)
                        ? Path.of(words().getLast())
                        : Measurement.STAGES.resolve(name.replaceFirst("measure", page) + extension);
        };
    }
}
