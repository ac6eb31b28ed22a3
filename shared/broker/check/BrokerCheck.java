package broker.check;

import bench.check.CheckRequest;
import bench.check.Runner;
import bench.check.Subject;
import bench.check.Target;
import bench.run.Outcome;
import bench.run.StageBuilder;
import bench.run.Trial;
import bench.support.UserError;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Stage 7 as a target of {@code check}. */
public final class BrokerCheck {
    public static final String STAGE = "7";
    public static final String CLIENT = "--client";

    private static final String RUN = "-w kafka --node-count 3 --concurrency 4n --key-count 4";
    private static final String PLAIN_TIMING = " --time-limit 40 --rate 200 --nemesis-interval 3";

    /** A round of all faults restarts many brokers, and the lower rate leaves them CPU time to start. */
    private static final String FAULTS_TIMING = " --time-limit 60 --rate 40 --nemesis-interval 2";

    private static final String FAULTS = "--faults";

    /** The other options of {@code check} control the simulator, or choose another node or workload. */
    private static final List<String> OPTIONS = List.of(
            "--seeds",
            "--seed",
            "--time-limit",
            "--rate",
            "--concurrency",
            "--nemesis-interval",
            FAULTS,
            CLIENT,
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
                throw new UserError(option + " does not apply to stage 7, which runs three real brokers." + " It takes "
                        + String.join(", ", OPTIONS) + ".");
            }
        }
    }

    /**
     * Returns the check of a broker.
     *
     * @param program called once, and only if the options are valid
     * @param given the options of the run from the command line, each name followed by its value
     */
    public static CheckRequest of(Supplier<BrokerProgram> program, List<String> given) {
        var faults = EnumSet.noneOf(BrokerFault.class);
        var workloadOptions = new ArrayList<String>();
        boolean usesKafka = false;
        for (int name = 0; name < given.size(); name += 2) {
            if (given.get(name).equals(FAULTS)) {
                faults.addAll(BrokerFault.parse(given.get(name + 1)));
            } else if (given.get(name).equals(CLIENT)) {
                usesKafka = isKafka(given.get(name + 1));
            } else {
                workloadOptions.addAll(given.subList(name, name + 2));
            }
        }
        var run = RUN + (faults.isEmpty() ? PLAIN_TIMING : FAULTS_TIMING);
        var options = target(run).trials(workloadOptions).getFirst().options();
        double expectedSends = options.rate() * options.timeLimit().toSeconds() / 2;
        int writesPerKey = Math.max(MIN_WRITES_PER_KEY, (int) (expectedSends / KEY_CHANGES));
        var target = target(run + " --max-writes-per-key " + writesPerKey);
        Trial official = target.trials(workloadOptions).getFirst();
        var built = program.get().withJvmOptions(FAST_COMPILER_ONLY);
        Clients.Factory clients = usesKafka ? new KafkaClientLoader() : Clients::http;
        Runner runner = (trial, seed, _) -> new BrokerRun(built, clients, faults, trial, seed).run();
        return CheckRequest.of(new Subject(target, runner), List.of(official), given);
    }

    private static boolean isKafka(String client) {
        return switch (client) {
            case "kafka" -> true;
            case "http" -> false;
            default -> throw new UserError(CLIENT + " is " + client + "; it must be http or kafka");
        };
    }

    /** Returns the remarks that the table leaves out. It shows those of one seed, but each seed has other faults. */
    public static List<String> furtherRemarks(List<Outcome> outcomes, List<String> shown) {
        return outcomes.stream()
                .flatMap(outcome ->
                        outcome.opinion().remarks().stream().map(remark -> "in seed " + outcome.seed() + ", " + remark))
                .filter(remark -> !shown.contains(remark))
                .map(remark -> "    note: " + remark)
                .toList();
    }

    private static Target target(String run) {
        var stage = new StageBuilder(STAGE, "A real broker").run(run).build();
        return new Target(STAGE, BrokerProgram.script(), Optional.of(stage));
    }
}
