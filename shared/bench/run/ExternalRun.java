package bench.run;

import bench.checker.Anomaly;
import bench.history.History;
import bench.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import node.Loop;
import node.Node;
import node.RealTimeLoop;
import sim.engine.Engine;
import sim.engine.SimulatedServer;
import sim.event.Recorder;

/**
 * Runs a workload in real time against servers that have their own network and their own protocol. The clients, the
 * generator and the checker are those of a {@link Simulation}. Each server is represented by an adapter, a node that
 * translates the clients' requests.
 */
public final class ExternalRun<A> {
    /** The servers under test, and their faults. */
    public interface Servers {
        /** Returns the node that stands for the server {@code id}. It gets no {@code init} message. */
        Node adapter(String id, BlockingCalls calls);

        /** Injects faults until {@code duration} has passed. Runs on its own thread. */
        void injectFaults(Duration duration);

        /** Ends all faults, and waits until the servers are ready for the final reads. Runs on its own thread. */
        void recover();

        /** Returns what makes it pointless to go on, such as a server that has exited. Must return quickly. */
        Optional<String> failure();
    }

    /** Lets a task of the event loop wait for blocking code, while the other tasks go on. */
    public static final class BlockingCalls {
        private final RealTimeLoop loop;

        private BlockingCalls(RealTimeLoop loop) {
            this.loop = loop;
        }

        /** Starts {@code call} on a new thread, and returns the promise of its result or exception. */
        public <T> Loop.Await<T> start(Supplier<T> call) {
            Loop.Await<T> promise = loop.await(this);
            Thread.ofVirtual().start(() -> {
                try {
                    var result = call.get();
                    loop.submit(List.of(() -> promise.complete(result)));
                } catch (RuntimeException e) {
                    loop.submit(List.of(() -> promise.fail(e)));
                }
            });
            return promise;
        }

        private Loop.Await<Void> run(Runnable call) {
            return start(() -> {
                call.run();
                return null;
            });
        }
    }

    private static final Duration WATCH_INTERVAL = Duration.ofMillis(200);

    private final RealTimeLoop loop = new RealTimeLoop(() -> {});
    private final BlockingCalls calls = new BlockingCalls(loop);
    private final Servers servers;
    private final Workload<A> workload;
    private final Trial trial;
    private final long seed;
    private final Engine engine;
    private Dispatcher<A> dispatcher;

    private ExternalRun(Servers servers, Workload<A> workload, Trial trial, long seed) {
        this.servers = servers;
        this.workload = workload;
        this.trial = trial;
        this.seed = seed;
        this.engine = Engines.realTime(loop, trial, seed, Recorder.NONE);
    }

    /** Runs and judges one seed. The outcome counts no messages, because the judge cannot see them. */
    public static Outcome run(Servers servers, Trial trial, long seed) {
        return new ExternalRun<>(servers, trial.workload(), trial, seed).run();
    }

    /** Returns the outcome of a run whose servers did not even start. */
    public static Outcome failedToStart(String reason, Trial trial, long seed) {
        Opinion ofNothing = Opinions.of(new History<>(List.of()), trial.workload(), trial);
        return outcome(seed, new History<>(List.of()), cutShort(reason, ofNothing));
    }

    private Outcome run() {
        loop.submit(List.of(this::play, this::watch));
        try {
            loop.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the servers were running", e);
        }
        var history = dispatcher.clients().history();
        var opinion = Opinions.of(history, workload, trial);
        return outcome(
                seed,
                history,
                servers.failure().map(reason -> cutShort(reason, opinion)).orElse(opinion));
    }

    private void play() {
        for (var id : engine.nodeIds()) {
            engine.addServer(id, new SimulatedServer<Node>(engine, id, () -> servers.adapter(id, calls)));
            engine.start(id);
        }
        dispatcher = new Dispatcher<>(engine, workload, trial);
        var timeLimit = trial.options().timeLimit();
        var faults = calls.run(() -> servers.injectFaults(timeLimit));
        dispatcher.generate(timeLimit);
        faults.get();
        calls.run(servers::recover).get();
        if (servers.failure().isEmpty()) {
            dispatcher.finish(Optional.empty(), () -> 1);
        }
        loop.close();
    }

    private void watch() {
        if (servers.failure().isPresent()) {
            loop.close();
        } else {
            loop.after(WATCH_INTERVAL.toNanos(), this::watch);
        }
    }

    /** Without the final reads, the checker would report every recent write as unseen. */
    private static Opinion cutShort(String reason, Opinion opinion) {
        return new Opinion(opinion.findings(), List.of(Anomaly.fails(Outcome.NODE_FAILURE, 1, reason)), null);
    }

    private static Outcome outcome(long seed, History<?> history, Opinion opinion) {
        var counts = new OperationCounts(history);
        var stats = new Outcome.Stats(counts.invocations(), counts.successes(), 0, 0, 0, counts.waitedNanos());
        return new Outcome(seed, history, opinion, stats, List.of());
    }
}
