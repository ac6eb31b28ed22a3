package cli;

import bench.report.Excerpt;
import bench.source.NodeFiles;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import workshop.sandbox.Sandbox;

/** The option of {@code check} that runs the rest of its command line in the sandbox of a grading. */
final class SandboxOption {
    private static final List<String> NEED_THE_MACHINE = List.of(
            "--json",
            "--history",
            "--text",
            "--report",
            "--store",
            "--save-test",
            "--debug",
            "--play",
            "--bin",
            "--nodes-file");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = Sandbox.OPTION,
            description =
                    "Run the node in the sandbox for grading, where it cannot reach your files or your" + " network.")
    private boolean isOn;

    boolean isOn() {
        return isOn;
    }

    /**
     * Runs the command, prints its output, and returns its exit code.
     *
     * @param words the command's positional parameters
     */
    int run(List<String> words) throws SourceProblem {
        CommandLine check = spec.commandLine();
        for (String option : NEED_THE_MACHINE) {
            if (check.getParseResult().hasMatchedOption(option)) {
                throw new UserError(option + " needs your files or your network, which " + Sandbox.OPTION
                        + " hides. Remove " + option + ". To see the run, add --trace.");
            }
        }
        List<String> files =
                words.stream().filter(word -> word.endsWith(".java")).toList();
        if (files.size() != 1) {
            throw new UserError(Sandbox.OPTION + " runs one learner's node. Name one .java file.");
        }
        List<String> arguments = check.getParent().getParseResult().expandedArgs().stream()
                .filter(word -> !word.matches(Sandbox.OPTION + "(=.*)?"))
                .toList();
        return Sandbox.run(
                Bench.class,
                arguments,
                sourcesOf(Path.of(files.getFirst())),
                line -> check.getOut().println(Excerpt.escaped(withSandboxedCommands(line))));
    }

    /** The header of a node can name any file, so only those of its own submission are shown to it. */
    private static List<Path> sourcesOf(Path file) throws SourceProblem {
        Path folder = file.toAbsolutePath().normalize().getParent();
        Path submission = folder.endsWith("src") ? folder.getParent() : folder;
        try {
            return NodeFiles.inSubmission(NodeSource.read(file), submission).all().stream()
                    .map(NodeSource::file)
                    .toList();
        } catch (SourceProblem e) {
            throw new SourceProblem(Excerpt.escaped(e.getMessage()));
        }
    }

    /** The check in the sandbox suggests further commands, such as its own replay. */
    private static String withSandboxedCommands(String line) {
        return line.replaceAll("(jbang'? check) ", "$1 " + Sandbox.OPTION + " ");
    }
}
