package bench.process;

import bench.run.ProcessRun;
import java.time.Duration;
import java.util.List;
import testing.Runs;

/** A bench in a process of its own, whose run takes an hour unless somebody ends it. It prints what comes of it. */
final class EndlessBench {
    private EndlessBench() {}

    public static void main(String[] command) {
        var main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> joinForAMoment(main)));
        var arguments = System.getProperty("arguments", "--node-count 3");
        var outcome = ProcessRun.untraced(
                List.of(command),
                Runs.trial("-w echo --time-limit 3600 " + arguments).with(new Ping.Load()),
                1);
        System.out.println(outcome.verdict() + " " + outcome.anomalies());
    }

    /** So that who would say something after all nodes have been killed has the time to. */
    private static void joinForAMoment(Thread main) {
        try {
            main.join(Duration.ofMillis(500));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
