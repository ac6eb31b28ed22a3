package tools.broker;

import static bench.support.Grid.number;

import bench.support.ExitCodes;
import bench.support.Grid;
import bench.support.UserError;
import broker.check.BrokerProgram;
import broker.check.LocalCluster;
import broker.check.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Compares the broker's two profiles: what an idle cluster costs, and how quickly it recovers from a crash. The two
 * clusters run side by side, so whatever else the machine does affects both alike.
 *
 * @param warmUp how long the clusters are left alone before the idle cost is measured
 * @param idle how long the idle cost is measured
 */
public record TuningStudy(Duration warmUp, Duration idle) {
    /** What was measured for one profile. */
    private record Outcome(IdleCost idle, Recovery recovery) {}

    /**
     * A row of the table.
     *
     * @param key begins the names of the row's attributes
     * @param pattern formats a figure
     */
    private record Measure(String key, String label, String pattern, ToDoubleFunction<Outcome> figure) {}

    private static final List<Measure> MEASURES = List.of(
            cpu("gossip", "Gossip", Activity.GOSSIP),
            cpu("metadata", "Metadata", Activity.METADATA),
            cpu("background", "Background", Activity.BACKGROUND),
            cpu("raft", "Raft", Activity.RAFT),
            cpu("compiler", "JIT compiler", Activity.COMPILER),
            cpu("other", "Other", Activity.OTHER),
            new Measure(
                    "total-cpu",
                    "Total CPU (ms/s)",
                    "%.2f",
                    outcome -> outcome.idle().totalCpuMillis()),
            new Measure(
                    "gossip-bytes",
                    "Gossip sent (B/s)",
                    "%,.0f",
                    outcome -> outcome.idle().gossipBytes()),
            new Measure(
                    "raft-bytes",
                    "Raft sent (B/s)",
                    "%,.0f",
                    outcome -> outcome.idle().raftBytes()),
            time("rebalance", "Join until rebalanced", Recovery::rebalance),
            time("failover", "Crash until next append", Recovery::failover),
            time("detection", "Crash until declared dead", Recovery::detection),
            time("repair", "Crash until repaired", Recovery::repair));

    private static Measure cpu(String key, String name, Activity activity) {
        return new Measure(
                key + "-cpu",
                name + " CPU (ms/s)",
                "%.2f",
                outcome -> outcome.idle().cpuMillis().get(activity));
    }

    private static Measure time(String key, String name, Function<Recovery, Duration> step) {
        return new Measure(
                key,
                name + " (s)",
                "%.1f",
                outcome -> step.apply(outcome.recovery()).toMillis() / 1e3);
    }

    /** Throws a {@link UserError} unless this system can report CPU time by thread and bytes by connection. */
    public static void requireSupport() {
        if (!CpuSample.isSupported()) {
            throw new UserError(
                    "--tuning needs Linux: it reads each thread's CPU time in /proc.", ExitCodes.UNAVAILABLE);
        }
        try {
            TcpSample.of(List.of(1));
        } catch (IOException e) {
            throw new UserError(
                    "--tuning counts bytes with the program ss. Install iproute2. (" + e.getMessage() + ")",
                    ExitCodes.UNAVAILABLE);
        }
    }

    /** Runs the study with the brokers' data in {@code folder}, and passes {@code progress} a line for each step. */
    public Report run(BrokerProgram program, Path folder, Consumer<String> progress)
            throws IOException, InterruptedException {
        var inStep = new CyclicBarrier(2);
        List<Ports> chattyPorts = Clusters.freePorts(List.of());
        List<Ports> calmPorts = Clusters.freePorts(chattyPorts);
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            var finished = new ExecutorCompletionService<Outcome>(threads);
            Future<Outcome> chatty =
                    finished.submit(() -> measure("chatty", chattyPorts, program, folder, inStep, progress));
            Future<Outcome> calm = finished.submit(() -> measure("calm", calmPorts, program, folder, inStep, progress));
            try {
                finished.take().get(); // if either fails, do not wait for the other
                return report(chatty.get(), calm.get());
            } finally {
                threads.shutdownNow();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    private Outcome measure(
            String profile,
            List<Ports> ports,
            BrokerProgram program,
            Path folder,
            CyclicBarrier inStep,
            Consumer<String> progress)
            throws IOException, InterruptedException, BrokenBarrierException {
        progress.accept(profile + ": starting three brokers");
        try (LocalCluster cluster =
                Clusters.start(program.withFlags("--profile=" + profile), folder.resolve(profile), ports)) {
            inStep.await();
            progress.accept(profile + ": idle for " + warmUp.plus(idle).toSeconds() + " s");
            Thread.sleep(warmUp);
            IdleCost cost = IdleCost.measure(cluster, idle);
            inStep.await();
            progress.accept(profile + ": adding a broker, and then killing one");
            return new Outcome(cost, Recovery.measure(cluster));
        }
    }

    private Report report(Outcome chatty, Outcome calm) {
        var rows = new ArrayList<List<String>>();
        var figures = new HashMap<String, String>();
        for (Measure measure : MEASURES) {
            double before = measure.figure().applyAsDouble(chatty);
            double after = measure.figure().applyAsDouble(calm);
            String change = before == 0 ? "none" : number("%+.0f%%", 100 * (after - before) / before);
            String chattyFigure = number(measure.pattern(), before);
            String calmFigure = number(measure.pattern(), after);
            rows.add(List.of(measure.label(), chattyFigure, calmFigure, change));
            figures.put(measure.key() + "-chatty", chattyFigure);
            figures.put(measure.key() + "-calm", calmFigure);
            figures.put(measure.key() + "-change", change);
        }
        String title = "Per broker, over " + idle.toSeconds() + " idle seconds after a warm-up of " + warmUp.toSeconds()
                + " s. The times are from one join and one crash. "
                + Report.machine() + ".";
        return new Report(new Grid(title, List.of("Measure", "Chatty", "Calm", "Change"), rows), figures);
    }
}
