package tools.benchmark;

import brokercheck.BrokerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import tools.measure.Checkout;

/** Stage 7 as it is at another commit, so that one run of the benchmark shows what a change costs. */
public final class Baseline {
    private Baseline() {}

    /** Checks the commit out into {@code folder}, and builds its broker there. */
    public static BrokerProgram build(String commit, Path folder) throws IOException, InterruptedException {
        Checkout checkout = Checkout.of(commit, folder.resolve("baseline"));
        Path script = checkout.build("challenges/7.java");
        return BrokerProgram.of(List.of(checkout.launcher().toString(), "run", script.toString()));
    }
}
