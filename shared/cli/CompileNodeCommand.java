package cli;

import bench.launch.NodeJar;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Shell;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The verb that the launcher calls to build a node without JBang. See {@code .jbang/judge.sh}. */
@Command(
        name = "compile-node",
        hidden = true,
        description = "Writes node.jar, and a file named command with the shell command that starts it.",
        mixinStandardHelpOptions = true)
final class CompileNodeCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "FILE", description = "A .java file with a node.")
    private Path file;

    @Parameters(index = "1", paramLabel = "DIR", description = "The folder to write to.")
    private Path folder;

    @Override
    public Integer call() throws SourceProblem {
        try {
            List<String> command = NodeJar.build(file, folder.resolve("node.jar"));
            String line = Shell.portable(command);
            Files.writeString(folder.resolve("command"), line + "\n");
        } catch (IOException e) {
            throw new UserError("cannot write to " + folder + ": " + UserError.reason(e), ExitCodes.IO_ERROR);
        }
        return ExitCodes.PASS;
    }
}
