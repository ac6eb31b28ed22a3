package bench.check;

import bench.run.Arguments;
import bench.run.Stage;
import bench.run.Trial;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.Spelling;
import bench.support.UserError;
import bench.workload.Options;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sim.fault.Fault;

/**
 * Something to judge: a stage's answer, or any file with a node.
 *
 * @param name the stage's id, or the file's name
 * @param stage the stage whose runs are made; empty where the command line says all there is to say
 */
public record Target(String name, Path file, Optional<Stage> stage) {
    /** Parsing a command line takes about as long as a small run. */
    private static final Map<Stage, List<Options>> OFFICIAL_OPTIONS = new ConcurrentHashMap<>();

    /** @throws UserError where {@code word} is neither a stage nor a file */
    public static Target named(String word) {
        var stage = Stage.find(word);
        if (stage.isPresent())
            return new Target(word, Repository.root().resolve("challenges").resolve(word + ".java"), stage);
        if (word.equals("7"))
            throw new UserError("stage 7 is a broker, not a Maelstrom node. In a clone of the course, run: "
                    + Shell.jbang() + " check 7");
        if (word.isBlank()) throw new UserError("the name of a stage or a file is empty");
        var file = Path.of(word);
        if (!word.endsWith(".java") && !Files.exists(file)) throw new UserError(unknown(word));
        if (!Files.isRegularFile(file)) throw new UserError(notAFile(file));
        return new Target(String.valueOf(file.getFileName()), file, stageInName(file));
    }

    /** Returns this file as a solution of another stage than its name says. */
    public Target as(Stage other) {
        return new Target(name, file, Optional.of(other));
    }

    /** The words that name this target on a command line, quoted for a shell. */
    public String words() {
        if (isAnswer()) {
            return name;
        }
        var path = Shell.quoted(file.toString());
        return stage.isEmpty() || stage.equals(stageInName(file))
                ? path
                : stage.get().id() + " " + path;
    }

    /** Finds 3c in 3c.java and 3c-mine.java, and in a workspace's Stage3c.java and Stage3cBug.java. */
    private static Optional<Stage> stageInName(Path file) {
        String name = String.valueOf(file.getFileName());
        return Stage.ALL.stream()
                .filter(stage ->
                        name.matches("(%1$s(-.*)?|Stage%1$s([A-Z].*)?)\\.java".formatted(Pattern.quote(stage.id()))))
                .findFirst();
    }

    /** A program, judged as the command line says. */
    public static Target of(Path program) {
        return new Target(String.valueOf(program.getFileName()), program, Optional.empty());
    }

    /** Whether it was named as a stage: then it is our answer, and no learner's. */
    public boolean isAnswer() {
        return stage.isPresent() && name.equals(stage.get().id());
    }

    /** What is judged: {@code program}, or this file where that is null. */
    public Path nodeOr(Path program) {
        return program != null ? program : file;
    }

    /** Where the program is kept that is built from the source {@code file}. */
    public static Path executableOf(Path file) {
        return executables().resolve(executableName(file));
    }

    /** The folder of the programs that are built from source files. */
    public static Path executables() {
        return Repository.root().resolve("build").resolve("bin");
    }

    /** A stage's id, or a folder and a name below {@code challenges}, or a name and a number for a file from elsewhere. */
    private static String executableName(Path file) {
        var challenges =
                Repository.root().resolve("challenges").toAbsolutePath().normalize();
        var path = file.toAbsolutePath().normalize();
        var name = path.startsWith(challenges) ? challenges.relativize(path) : path.getFileName();
        var stem = name.toString().replaceFirst("\\.java$", "");
        return path.startsWith(challenges)
                ? stem
                : stem + "-%08x".formatted(path.toString().hashCode());
    }

    private static String notAFile(Path file) {
        if (Files.isDirectory(file)) return file + " is a folder; name a .java file in it";
        if (Files.exists(file)) return file + " is not a regular file";
        var name = String.valueOf(file.getFileName()).replace(".java", "");
        return "there is no file " + file + "." + Spelling.hint(name, ids());
    }

    private static String unknown(String word) {
        return "there is no stage \"" + word + "\" and no file of that name."
                + Spelling.hint(word, ids())
                + " The stages are " + String.join(", ", ids()) + ". A file's name must end in .java.";
    }

    private static List<String> ids() {
        return Stage.ALL.stream().map(Stage::id).toList();
    }

    /**
     * The runs to make.
     *
     * @param given Maelstrom's options from the command line, which win over the stage's
     */
    public List<Trial> trials(List<String> given) {
        try {
            if (stage.isEmpty()) return List.of(judgeable(Arguments.trial("", requireWorkload(given))));
            var words = withAllFaults(given, stage.get());
            return stage.get().runs().stream()
                    .map(run -> judgeable(withTask(run.with(words), stage.get())))
                    .distinct() // --faults may leave two runs nothing to differ in
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new UserError(e.getMessage());
        }
    }

    /** Whether the stage's task still judges the runs under these options. */
    public boolean hasTask(List<String> given) {
        return trials(given).getFirst().task().isPresent();
    }

    /** The task judges every run of the stage's workload. An option changes only the rule that it names. */
    private static Trial withTask(Trial trial, Stage stage) {
        Options asked = trial.options();
        List<Options> official = OFFICIAL_OPTIONS.computeIfAbsent(stage, Target::officialOptions);
        return stage.task()
                .filter(_ -> asked.workload().equals(official.getFirst().workload()))
                .map(task -> trial.with(task, !official.contains(asked)))
                .orElse(trial);
    }

    private static List<Options> officialOptions(Stage stage) {
        return stage.runs().stream().map(run -> run.with(List.of()).options()).toList();
    }

    /** @throws UserError where one of the options given says nothing to any of the trials */
    public static void requireMeaning(List<String> given, List<Trial> trials) {
        var workloads =
                trials.stream().map(trial -> trial.options().workload()).collect(Collectors.toCollection(TreeSet::new));
        Arguments.misplaced(given, workloads).ifPresent(problem -> {
            throw new UserError(problem);
        });
    }

    /** All faults are all that the stage must survive. */
    private static List<String> withAllFaults(List<String> given, Stage stage) {
        int faults = given.indexOf("--faults") + 1;
        if (faults == 0 || !given.get(faults).equals("all")) return given;
        var words = new ArrayList<>(given);
        words.set(faults, stage.faultsToSurvive().stream().map(Fault::word).collect(Collectors.joining(",")));
        return words;
    }

    /** @throws IllegalArgumentException where the workload cannot be run so, or not be judged */
    private static Trial judgeable(Trial trial) {
        var options = trial.options();
        var workload = trial.workload();
        workload.generator(options, new SplittableRandom(0));
        workload.checker(options);
        return trial;
    }

    private List<String> requireWorkload(List<String> given) {
        if (given.contains("--workload")) return given;
        throw new UserError(file
                + ": cannot tell which stage this file solves. Name the stage before the file (check 3c FILE), start"
                + " its name with the stage (3c-mine.java), or add --workload.");
    }
}
