package site;

import bench.process.Children;
import bench.process.Launcher;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code ./jbang} as a reader would, and reads the results. */
final class Checks {
    /** Exit codes up to this one are verdicts: pass, fail and vacuous. Higher ones mean that nothing was judged. */
    static final int ANY_VERDICT = 2;

    static final int PASS = 0;

    private static final int LINES_IN_ERROR = 15;

    private final Path root;
    private final PrintWriter out;

    /** @param out receives each command as it starts */
    Checks(Path root, PrintWriter out) {
        this.root = root;
        this.out = out;
    }

    /** Runs {@code check} and returns its {@code --json} document. */
    JsonNode results(List<String> arguments) throws IOException {
        return results(arguments, new ArrayList<>());
    }

    /** Runs {@code check}, appends its output to {@code console}, and returns its {@code --json} document. */
    JsonNode results(List<String> arguments, List<String> console) throws IOException {
        return JsonMapper.shared().readTree(written("check", arguments, "--json", console));
    }

    /** Runs {@code check}, appends its output to {@code console}, and returns the operations of its history. */
    List<JsonNode> history(List<String> arguments, List<String> console) throws IOException {
        return written("check", arguments, "--history", console)
                .lines()
                .map(JsonMapper.shared()::readTree)
                .toList();
    }

    /** Runs {@code score} and returns its {@code --json} document. */
    JsonNode scores(List<String> arguments) throws IOException {
        return JsonMapper.shared().readTree(written("score", arguments, "--json", new ArrayList<>()));
    }

    /** Returns what the verb writes to the file that {@code option} names. */
    private String written(String verb, List<String> arguments, String option, List<String> console)
            throws IOException {
        Path file = Files.createTempFile("book-", ".json");
        try {
            var words = new ArrayList<>(List.of(verb));
            words.addAll(arguments);
            List<String> output = run(words, List.of(option, file.toString()), ANY_VERDICT);
            String result = Files.readString(file);
            if (result.isEmpty()) {
                throw failure(words, "wrote no result", output);
            }
            console.addAll(output);
            return result;
        } finally {
            Files.deleteIfExists(file);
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
        ProcessBuilder command = new Launcher(root)
                .builder(Stream.concat(words.stream(), outputOptions.stream()).toList());
        Children.Finished verb =
                Children.run(command.directory(root.toAbsolutePath().toFile()).redirectErrorStream(true));
        Children.requireToLive();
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
