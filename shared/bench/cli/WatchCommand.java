package bench.cli;

import bench.workshop.Recovery;
import bench.workshop.Workspace;
import bench.workshop.judge.WarmJudge;
import bench.workshop.watch.WatchSession;
import java.io.FileDescriptor;
import java.io.FileReader;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs the workshop's loop. */
@Command(
        name = "watch",
        description = "Shows your current exercise, and judges it every time you save it.",
        exitCodeListHeading = Bench.EXIT_CODES,
        exitCodeList = {
            "0:you quit",
            "64:bad command line: an unknown option",
            "66:there is no workspace, or its progress file has a newer format",
            Bench.IO_ERROR_TEXT
        },
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true)
final class WatchCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "The workspace. Default: the one around the working directory, or workshop/.")
    private Path folder;

    @Option(
            names = "--plain",
            description = "Print plain lines and read one command per line. This is the default without a terminal.")
    private boolean plain;

    @Override
    public Integer call() throws InterruptedException {
        Workspace workspace = Workspace.locate(folder);
        PrintWriter out = spec.commandLine().getOut();
        try (var verifier = new StepwiseVerifier()) {
            Recovery.run(workspace, verifier, out);
        }
        try (var judge = new WarmJudge()) {
            Optional<WatchSession> onTerminal = plain ? Optional.empty() : WatchSession.onTerminal(workspace, judge);
            // System.in is empty, so that a node cannot read from it.
            onTerminal
                    .orElseGet(() -> WatchSession.plain(workspace, judge, new FileReader(FileDescriptor.in), out))
                    .run();
        }
        out.println("Your progress is saved. To continue, run: " + workspace.launcher() + " watch");
        return Bench.PASS;
    }
}
