package site;

import bench.process.Children;
import bench.process.Launcher;
import bench.report.html.ReportPage;
import bench.support.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the verbs of {@code ./jbang}, and reads the files that they write. */
public final class Checks {
    /** Exit codes up to this one are verdicts: pass, fail and vacuous. Higher ones mean that nothing was judged. */
    static final int ANY_VERDICT = 2;

    static final int PASS = 0;

    private static final int LINES_IN_ERROR = 15;

    /** Runs a verb with its arguments, in the repository's top folder. */
    public interface Runner {
        Children.Finished run(List<String> words) throws IOException;
    }

    /** What a verb printed, and the files that it wrote, by the option that asked for each. */
    record Output(List<String> console, Map<String, String> files) {
        JsonNode json() {
            return JsonMapper.shared().readTree(files.get("--json"));
        }

        List<JsonNode> history() {
            return files.get("--history")
                    .lines()
                    .map(JsonMapper.shared()::readTree)
                    .toList();
        }

        String reportData() {
            return ReportPage.dataIn(files.get("--report"));
        }

        JsonNode report() {
            return JsonMapper.shared().readTree(reportData());
        }
    }

    private final Runner runner;
    private final PrintWriter out;

    /** @param out receives each command as it starts */
    public Checks(Runner runner, PrintWriter out) {
        this.runner = runner;
        this.out = out;
    }

    /** Runs each verb through the launcher, as a reader would. */
    Checks(Path root, PrintWriter out) {
        this(words -> launch(root, words), out);
    }

    private static Children.Finished launch(Path root, List<String> words) throws IOException {
        ProcessBuilder command = new Launcher(root).builder(words).redirectErrorStream(true);
        Children.Finished verb =
                Children.run(command.directory(root.toAbsolutePath().toFile()));
        Children.requireToLive();
        return verb;
    }

    /** Runs a verb with a temporary file for each of the {@code options}, such as {@code --json}. */
    Output output(String verb, List<String> arguments, String... options) throws IOException {
        List<String> words = Stream.concat(Stream.of(verb), arguments.stream()).toList();
        Path folder = Files.createTempDirectory("book-");
        try {
            List<String> targets = Stream.of(options)
                    .map(option -> option + "=" + folder.resolve(option))
                    .toList();
            var output = new Output(run(words, targets, ANY_VERDICT), new HashMap<>());
            for (String option : options) {
                if (Files.notExists(folder.resolve(option))) {
                    throw failure(words, "wrote no result", output.console);
                }
                output.files.put(option, Files.readString(folder.resolve(option)));
            }
            return output;
        } finally {
            Folders.delete(folder);
        }
    }

    /**
     * Runs a verb and returns its output.
     *
     * @param words the verb and its arguments
     * @param outputOptions more arguments, which only say where results go and are not printed
     * @throws BrokenBook if the exit code is higher than {@code maxExitCode}
     */
    List<String> run(List<String> words, List<String> outputOptions, int maxExitCode) throws IOException {
        out.println("./jbang " + String.join(" ", words));
        out.flush();
        Children.Finished verb =
                runner.run(Stream.concat(words.stream(), outputOptions.stream()).toList());
        List<String> output = verb.output().lines().toList();
        if (verb.exitCode() > maxExitCode) {
            throw failure(words, "exited with code " + verb.exitCode(), output);
        }
        return output;
    }

    private static BrokenBook failure(List<String> words, String problem, List<String> output) {
        Stream<String> lastLines = output.stream()
                .skip(Math.max(0, output.size() - LINES_IN_ERROR))
                .map(line -> "    " + line);
        String heading = "./jbang " + String.join(" ", words) + " " + problem + ":";
        return new BrokenBook(Stream.concat(Stream.of(heading), lastLines).toList());
    }
}
