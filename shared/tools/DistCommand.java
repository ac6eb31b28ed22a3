package tools;

import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import cli.Bench;
import cli.Output;
import cli.Verb;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.dist.Distribution;

/** The verb that builds the offline archive. */
@Command(
        name = "dist",
        description = "Builds a zip archive of the course that needs only a JDK 25: no network, JBang or Maven.",
        exitCodeList = {
            "0:the archive was written",
            "1:the book does not build, or a library has no licence notice",
            "64:bad command line",
            "69:this folder is not a git clone, or git is missing",
            Bench.IO_ERROR_TEXT
        })
final class DistCommand extends Verb {
    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write the archive to this file (default: build/" + Distribution.NAME + ".zip).")
    private Path out;

    @Override
    public Integer call() throws SourceProblem, InterruptedException {
        PrintWriter stderr = err();
        Path root = Repository.root();
        try {
            Path build = Files.createDirectories(root.resolve("build"));
            Path file = out != null ? out : build.resolve(Distribution.NAME + ".zip");
            var output = new Output("--out", file);
            try (var distribution = new Distribution(root.toAbsolutePath())) {
                Path archive = distribution.build(stderr::println);
                output.write(stream -> Files.copy(archive, stream));
            }
            out().println(file);
        } catch (IOException e) {
            throw new UserError("the archive cannot be built: " + UserError.reason(e), ExitCodes.IO_ERROR);
        }
        return ExitCodes.PASS;
    }
}
