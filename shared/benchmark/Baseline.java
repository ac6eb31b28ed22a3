package benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.broker.BrokerProgram;
import bench.process.Children;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Stage 7 as it is at another commit, so that one run of the benchmark shows what a change costs. */
public final class Baseline {
    private Baseline() {}

    /** Checks the commit out into {@code folder}, and builds its broker there. */
    public static BrokerProgram build(String commit, Path folder) throws IOException, InterruptedException {
        Path clone = folder.toAbsolutePath().resolve("baseline");
        String launcher = clone.resolve("jbang").toString();
        String script = clone.resolve("challenges", "7.java").toString();
        String repository = Repository.root().toAbsolutePath().toString();
        run(commit, "git", "clone", "--quiet", "--no-checkout", repository, clone.toString());
        run(commit, "git", "-C", clone.toString(), "switch", "--quiet", "--detach", "--", commit);
        run(commit, launcher, "build", script);
        return BrokerProgram.of(List.of(launcher, "run", script));
    }

    private static void run(String commit, String... command) throws IOException, InterruptedException {
        Process process = Children.start(new ProcessBuilder(command).redirectErrorStream(true));
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.waitFor() != 0) {
                throw new UserError("--baseline " + commit + " cannot be built (" + output.strip()
                        + "). Give the hash of a commit that has stage 7.");
            }
        } finally {
            Children.kill(List.of(process));
        }
    }
}
