package bench.debug;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.run.JvmDefaults;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;

/** The JVM that a debugger attaches to. It reads one run from stdin, makes it, and prints how it ended. */
public final class ReplayJvm {
    /**
     * The run to make. The node comes compiled, so the debugger sees nothing but that run.
     *
     * @param classes the class files of {@code source}, by class name
     */
    record Request(String file, String source, Map<String, byte[]> classes, Trial trial, long seed) {}

    private ReplayJvm() {}

    public static void main(String[] arguments) throws IOException, ClassNotFoundException, SourceProblem {
        var out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
        JvmDefaults.install(out);

        Request request = RecordStreams.read(Request.class, System.in);
        Nodes nodes = new NodeSource(Path.of(request.file()), request.source()).loadUntried(request.classes());
        Trial trial = request.trial();
        out.println(describe(new Simulation(nodes, trial, request.seed()).run()));
        System.exit(0);
    }

    private static String describe(Outcome outcome) {
        if (outcome.verdict() != Verdict.FAIL) {
            return "The replay did not fail. Did the debugger change the node's code or state?";
        }
        return "The replay failed with " + outcome.gravest().type() + ": "
                + outcome.gravest().text();
    }
}
