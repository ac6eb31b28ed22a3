package bench.broker;

import bench.check.NodeCheck;
import bench.check.Target;
import bench.run.Limits;
import bench.run.Stage;
import bench.run.Trial;
import bench.support.ExitCodes;
import bench.support.UserError;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Stage 7 as a target of {@code check}. */
public final class BrokerCheck {
    public static final String STAGE = "7";

    private static final String RUN =
            "-w kafka --node-count 3 --concurrency 4n --time-limit 40 --rate 200 --nemesis-interval 3 --key-count 4";

    /** The other options of {@code check} control the simulator, or choose another node or workload. */
    private static final List<String> OPTIONS = List.of(
            "--seeds",
            "--seed",
            "--time-limit",
            "--rate",
            "--concurrency",
            "--nemesis-interval",
            "--strict",
            "--verbose",
            "--no-story",
            "--json",
            "--history",
            "--report",
            "--text");

    /** How often a key should give way to a new one. Each key is a topic, and a cluster holds only 64 partitions. */
    private static final int KEY_CHANGES = 8;

    private static final int MIN_WRITES_PER_KEY = 16;

    /** The brokers are killed long before the optimising compiler would repay its CPU time. */
    private static final String FAST_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";

    private BrokerCheck() {}

    /**
     * Refuses a command line that makes no sense for stage 7.
     *
     * @param targets the stages and files on the command line
     * @param options the names of the options on the command line
     */
    public static void requireApplicable(List<String> targets, List<String> options) {
        if (targets.size() > 1) {
            throw new UserError("stage 7 runs real brokers, and needs the machine to itself. Check it alone: check 7");
        }
        for (var option : options) {
            if (!OPTIONS.contains(option)) {
                throw new UserError(option + " does not apply to stage 7, which runs three real brokers with its own"
                        + " faults. It takes " + String.join(", ", OPTIONS) + ".");
            }
        }
        if (BrokerProgram.IS_WINDOWS) {
            throw new UserError(
                    "check 7 pauses brokers with SIGSTOP, which Windows does not have. Run it in WSL.",
                    ExitCodes.UNAVAILABLE);
        }
    }

    /**
     * Returns the check of a broker.
     *
     * @param program called once, and only if the options are valid
     * @param given Maelstrom's options from the command line
     */
    public static NodeCheck of(Supplier<BrokerProgram> program, List<String> given, boolean isStrict) {
        var options = target(RUN).trials(given).getFirst().options();
        double expectedSends = options.rate() * options.timeLimit().toSeconds() / 2;
        int writesPerKey = Math.max(MIN_WRITES_PER_KEY, (int) (expectedSends / KEY_CHANGES));
        var target = target(RUN + " --max-writes-per-key " + writesPerKey);
        Trial official = target.trials(given).getFirst();
        var built = program.get().withJvmOptions(FAST_COMPILER_ONLY);
        return NodeCheck.realTime(
                target,
                List.of(isStrict ? official.strict() : official),
                (workload, trial, seed, _) -> new BrokerRun(built, workload, trial, seed).run());
    }

    private static Target target(String run) {
        var stage = new Stage(STAGE, "A real broker", List.of(new Stage.Official(run, Limits.NONE)));
        return new Target(STAGE, BrokerProgram.script(), Optional.of(stage));
    }
}
