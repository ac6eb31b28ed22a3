package cli;

import bench.report.Excerpt;
import bench.run.Arguments;
import bench.run.Verdict;
import bench.support.ExitCodes;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The form of help and the streams that the user's verbs share. A verb returns one of the {@link ExitCodes}. */
@Command(exitCodeListHeading = "%nExit codes:%n", mixinStandardHelpOptions = true, usageHelpAutoWidth = true)
public abstract class Verb implements Callable<Integer> {
    @Spec
    protected CommandSpec spec;

    static int exitCode(Verdict verdict) {
        return switch (verdict) {
            case PASS -> ExitCodes.PASS;
            case VACUOUS -> ExitCodes.VACUOUS;
            case FAIL -> ExitCodes.FAIL;
        };
    }

    protected PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Prints a line with its control characters escaped. */
    protected void print(String line) {
        out().println(Excerpt.escaped(line));
    }

    /** Returns those of Maelstrom's options that are on the command line. */
    List<String> givenOptions() {
        return Arguments.givenIn(spec.commandLine().getParseResult());
    }
}
