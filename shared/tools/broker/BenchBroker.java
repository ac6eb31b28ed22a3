package tools.broker;

import bench.process.Children;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import broker.check.BrokerProgram;
import broker.check.ClusterException;
import broker.check.LocalCluster;
import broker.check.Ports;
import broker.check.RequestException;
import cli.Output;
import cli.Stamp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.broker.ApacheKafka.Flush;
import tools.broker.Comparison.Contender;
import tools.broker.Load.Throughput;
import tools.measure.Checkout;

/** The {@code bench-broker} verb. Its header is {@code config/BenchBroker.java}, which adds Kafka's server. */
@Command(
        name = "bench-broker",
        description = {
            "Measures three of stage 7's brokers beside three of Apache Kafka: records per second and latency, for"
                    + " records of 100 bytes in batches of 100.",
            "Takes about fifteen minutes per run, and up to 12 GB in build/. Use an idle machine."
        },
        exitCodeOnInvalidInput = ExitCodes.USAGE,
        sortOptions = false,
        usageHelpAutoWidth = true)
public final class BenchBroker implements Callable<Integer> {
    private static final int MAX_SECONDS = 600;
    private static final int MAX_PRODUCERS = 192;
    private static final int MAX_RUNS = 15;

    /** The logs take some minutes to reach their retention. */
    private static final int MIN_SOAK_MINUTES = 15;

    private static final int MAX_SOAK_MINUTES = 24 * 60;

    private interface Starter {
        LogService start(Path folder) throws IOException, InterruptedException;
    }

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--tuning",
            description = "Instead, compare the broker's profiles chatty and calm: the CPU time and traffic of an idle"
                    + " cluster, and the time to recover from a crash. Needs Linux.")
    private boolean tuning;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            split = ",",
            description = "How long each cluster runs before each measurement (default: 30,180, or 30 with --tuning).")
    private List<Integer> warmUps;

    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            description = "How long each cluster is measured (default: 20, or 60 with --tuning).")
    private Integer seconds;

    @Option(
            names = "--producers",
            paramLabel = "N",
            description = "The number of producers, each with one batch in flight (default: ${DEFAULT-VALUE}).")
    private int producers = 12;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "How often to repeat the comparison, with new clusters (default: ${DEFAULT-VALUE}).")
    private int runs = 1;

    @Option(
            names = "--baseline",
            paramLabel = "COMMIT",
            description = "Also measure stage 7 as of this Git commit, over HTTP.")
    private String baseline;

    @Option(names = "--only-fsync", description = "Leave out the runs in which Kafka does not flush every write.")
    private boolean onlyFsync;

    @Option(
            names = "--serve-kafka",
            description = "Measure nothing. Run Apache Kafka's three brokers on 127.0.0.1 until you press Ctrl-C.")
    private boolean servesKafka;

    @Option(
            names = "--soak",
            paramLabel = "MINUTES",
            description =
                    "Instead, churn producers, groups and topics under kills, partitions and full disks, and check"
                        + " that nothing is lost and that memory, threads, files and disk level off. Needs Linux and"
                        + " kcat.")
    private Integer soakMinutes;

    @Option(names = "--adoc", paramLabel = "OUT", description = "Also write the results to this file as AsciiDoc.")
    private Path adoc;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    private BenchBroker() {}

    public static void main(String[] arguments) {
        var launcher = new CommandLine(CommandSpec.create().name("./jbang")).addSubcommand(new BenchBroker());
        launcher.setExecutionExceptionHandler((problem, command, parsed) -> {
            Children.requireToLive(); // after Ctrl-C, the brokers are gone because we killed them
            int exitCode = switch (problem) {
                case UserError mistake -> mistake.exitCode();
                case IOException _, ClusterException _, RequestException _, KafkaException _ -> ExitCodes.FAIL;
                default -> throw problem;
            };
            command.getErr().println("bench-broker: " + problem.getMessage());
            if (exitCode == ExitCodes.FAIL) {
                command.getErr().println("Any logs of the brokers are in " + scratchParent());
            }
            return exitCode;
        });
        System.exit(launcher.execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (servesKafka) {
            serveKafka();
            return ExitCodes.PASS;
        }
        if (soakMinutes != null) {
            soak();
            return ExitCodes.PASS;
        }
        var output = new Output("--adoc", adoc);
        Report report = tuning ? study() : compare();
        spec.commandLine().getOut().print(report.toText());
        spec.commandLine().getOut().flush();
        String text = Stamp.of(spec).above(report.toAsciiDoc());
        output.write(file -> file.write(text.getBytes(StandardCharsets.UTF_8)));
        return ExitCodes.PASS;
    }

    private void serveKafka() throws IOException, InterruptedException {
        if (spec.commandLine().getParseResult().matchedOptions().size() > 1) {
            throw new UserError("--serve-kafka measures nothing. Leave out the other options.");
        }
        try (var scratch = Scratch.in(scratchParent());
                var kafka = ApacheKafka.start(scratch.folder(), Flush.DEFAULT)) {
            spec.commandLine().getOut().println("Apache Kafka is ready at " + kafka.bootstrapServers());
            spec.commandLine().getOut().flush();
            Thread.currentThread().join();
        }
    }

    private void soak() throws IOException, InterruptedException {
        if (spec.commandLine().getParseResult().matchedOptions().size() > 1) {
            throw new UserError("--soak has its own load. Leave out the other options.");
        }
        UserError.unlessBetween("--soak", soakMinutes, MIN_SOAK_MINUTES, MAX_SOAK_MINUTES);
        if (!Files.isDirectory(Path.of("/proc/self/task"))) {
            throw new UserError("--soak counts threads and files in /proc. Run it on Linux.", ExitCodes.UNAVAILABLE);
        }
        try (var scratch = Scratch.in(scratchParent())) {
            new Soak(spec.commandLine().getOut()::println)
                    .run(BrokerProgram.build(), scratch.folder(), Duration.ofMinutes(soakMinutes));
        }
    }

    private Report study() throws IOException, InterruptedException {
        for (String option : List.of("--producers", "--runs", "--baseline", "--only-fsync")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new UserError("--tuning measures two idle clusters once. Leave out " + option + ".");
            }
        }
        List<Duration> warmUp = warmUpsOr(List.of(30));
        if (warmUp.size() != 1) {
            throw new UserError("--tuning measures once. Give --warm-up one number.");
        }
        var study = new TuningStudy(warmUp.getFirst(), measuredOr(60));
        TuningStudy.requireSupport();
        BrokerProgram program = BrokerProgram.build();
        try (var scratch = Scratch.in(scratchParent())) {
            return study.run(program, scratch.folder(), this::progress);
        }
    }

    private Report compare() throws IOException, InterruptedException {
        UserError.unlessBetween("--producers", producers, LogService.PARTITIONS, MAX_PRODUCERS);
        UserError.unlessBetween("--runs", runs, 1, MAX_RUNS);
        var load = new Load(producers, warmUpsOr(List.of(30, 180)), measuredOr(20));
        var comparison = new Comparison(load, ApacheKafka.version());
        try (var checkout = Scratch.in(scratchParent().resolveSibling("bench-broker-baseline"))) {
            Map<Contender, Starter> starters = starters(checkout.folder());
            // The contenders take turns, so that a slow spell of the machine does not hit all runs of one.
            for (int run = 1; run <= runs; run++) {
                for (Map.Entry<Contender, Starter> each : starters.entrySet()) {
                    comparison.add(each.getKey(), measure(each.getKey() + ", run " + run, load, each.getValue()));
                }
            }
        }
        return comparison.report();
    }

    private Map<Contender, Starter> starters(Path checkout) throws IOException, InterruptedException {
        var starters = new EnumMap<Contender, Starter>(Contender.class);
        BrokerProgram ours = BrokerProgram.build();
        starters.put(Contender.OURS, folder -> startOurs(ours, folder));
        starters.put(Contender.OURS_OVER_HTTP, folder -> BrokerService.start(ours, folder));
        starters.put(Contender.KAFKA, folder -> startKafka(folder, Flush.EACH_WRITE));
        if (!onlyFsync) {
            starters.put(Contender.KAFKA_WITHOUT_FSYNC, folder -> startKafka(folder, Flush.DEFAULT));
        }
        if (baseline != null) {
            // Every commit serves HTTP, but not every commit serves Kafka's protocol.
            BrokerProgram other = brokerOf(Checkout.of(baseline, checkout.resolve("baseline")));
            starters.put(Contender.BASELINE, folder -> BrokerService.start(other, folder));
        }
        return starters;
    }

    private static BrokerProgram brokerOf(Checkout old) throws IOException, InterruptedException {
        Path script = old.build("challenges/7.java");
        var program = BrokerProgram.of(
                old.launcher().builder("run", script.toString()).command());
        String options = Files.readString(script.resolveSibling("../shared/broker/Options.java"));
        return options.contains(BrokerProgram.NEW_CLUSTER) ? program : program.withoutFoundingFlags();
    }

    private static LogService startOurs(BrokerProgram program, Path folder) {
        LocalCluster cluster = BrokerService.startCluster(program, folder, Ports.forCluster(LogService.BROKERS));
        return new KafkaClients(cluster.bootstrapServers(), cluster::close);
    }

    private static LogService startKafka(Path folder, Flush flush) throws IOException, InterruptedException {
        ApacheKafka cluster = ApacheKafka.start(folder, flush);
        return new KafkaClients(cluster.bootstrapServers(), cluster::close);
    }

    private List<Throughput> measure(String name, Load load, Starter starter) throws IOException, InterruptedException {
        progress(name + ": starting three brokers for " + load.length().toSeconds() + " s of load");
        try (var scratch = Scratch.in(scratchParent());
                LogService service = starter.start(scratch.folder())) {
            List<Throughput> results = load.run(service, System::nanoTime);
            progress(
                    name + ": the topic holds exactly the " + results.getFirst().records() + " acknowledged records");
            return results;
        }
    }

    /** The system's temporary folder will not do: it is often in memory, where an fsync costs nothing. */
    private static Path scratchParent() {
        return Repository.root().resolve("build").resolve("bench-broker");
    }

    private List<Duration> warmUpsOr(List<Integer> defaultSeconds) {
        List<Integer> chosen = warmUps == null || warmUps.isEmpty() ? defaultSeconds : warmUps;
        return chosen.stream().map(value -> duration("--warm-up", value)).toList();
    }

    private Duration measuredOr(int defaultSeconds) {
        return duration("--seconds", seconds == null ? defaultSeconds : seconds);
    }

    private static Duration duration(String option, int value) {
        UserError.unlessBetween(option, value, 1, MAX_SECONDS);
        return Duration.ofSeconds(value);
    }

    private void progress(String line) {
        spec.commandLine().getErr().println(line);
    }
}
