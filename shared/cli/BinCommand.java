package cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import bench.check.Target;
import bench.launch.Executable;
import bench.process.Platform;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes programs of nodes: what process mode and Maelstrom run. */
@Command(
        name = "bin",
        description = "Builds an executable, build/bin/STAGE, from a stage's solution or any node file.",
        exitCodeList = {
            "0:every executable was built",
            "1:a node does not compile or has no main method",
            Bench.USAGE_TEXT,
            Bench.IO_ERROR_TEXT
        })
public final class BinCommand extends Verb {
    private static final int LONGEST_FIRST_LINE_BYTES = 256;

    @Parameters(
            arity = "1..*",
            paramLabel = "STAGE|FILE",
            description = "A stage's solution (3c), a .java file, one of the course's designs (3d-tree4), or a"
                    + " version that you kept.")
    private List<String> words;

    @Override
    public Integer call() throws SourceProblem {
        UserError.unlessUnix("bin, which writes a shell script for Maelstrom,");
        var targets = NodeNames.here().targets(words); // all mistakes are told before anything is made
        for (var target : targets) {
            var executable = make(target.file());
            out().println(executable.script());
            executable
                    .whyNoCache()
                    .ifPresent(why -> err().println(executable.script()
                            + " will start slowly, because Java could not create its start-up cache: " + why));
        }
        return ExitCodes.PASS;
    }

    /**
     * What starts a node.
     *
     * @param node a source file, of which a program is made if there is none yet; or a program in any language
     * @throws UserError where it is neither
     * @throws SourceProblem where the source is at fault
     */
    public static List<String> command(Path node) throws SourceProblem {
        if (node.toString().isEmpty()) throw new UserError("the name of the program is empty");
        if (!Files.exists(node)) throw new UserError("there is no program " + node);
        if (Files.isDirectory(node)) throw new UserError(node + " is a folder; name a program");
        if (node.toString().endsWith(".java")) return commandOfSource(node);
        try {
            var program = node.toRealPath(); // it is started in another folder
            if (!Platform.current().isUnix()) {
                var searchPath = Objects.requireNonNullElse(System.getenv("PATH"), "");
                return new Interpreter(Platform.current(), searchPath).command(program, firstLine(node));
            }
            if (!Files.isExecutable(node)) throw new UserError(node + " is not executable. Run: chmod +x " + node);
            requireInterpreter(node);
            return List.of(program.toString());
        } catch (IOException e) {
            throw new UserError(node + " cannot be read: " + UserError.reason(e));
        }
    }

    /** The system would say of a script whose interpreter is not there that the script is not. */
    private static void requireInterpreter(Path program) throws IOException {
        var line = firstLine(program);
        if (!line.startsWith("#!")) return;
        if (line.endsWith("\r"))
            throw new UserError(
                    program + " has Windows line endings (CRLF), so it cannot be run. Convert them to LF.",
                    ExitCodes.FAIL);
        var interpreter = line.substring(2).strip().split("\\s", 2)[0];
        if (!Files.isExecutable(Path.of(interpreter)))
            throw new UserError(
                    program + " names the interpreter " + interpreter
                            + " in its first line, but that program does not exist",
                    ExitCodes.FAIL);
    }

    private static String firstLine(Path program) throws IOException {
        if (!Files.isReadable(program)) return ""; // no script could be run so
        try (var in = Files.newInputStream(program)) {
            return new String(in.readNBytes(LONGEST_FIRST_LINE_BYTES), ISO_8859_1).split("\n", 2)[0];
        }
    }

    private static List<String> commandOfSource(Path file) throws SourceProblem {
        var script = Target.executableOf(file);
        try {
            return Executable.command(NodeSource.read(file), script);
        } catch (IOException e) {
            throw cannotBuild(script, e);
        }
    }

    private static Executable make(Path file) throws SourceProblem {
        return make(file, Target.executableOf(file));
    }

    static Executable make(Path file, Path script) throws SourceProblem {
        try {
            return Executable.make(file, script);
        } catch (IOException e) {
            throw cannotBuild(script, e);
        }
    }

    private static UserError cannotBuild(Path script, IOException cause) {
        return new UserError(script + " cannot be built: " + UserError.reason(cause), ExitCodes.IO_ERROR);
    }
}
