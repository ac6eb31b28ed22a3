package bench.run;

import bench.checker.Anomaly;
import bench.history.History;
import bench.workload.Workload;
import bench.world.Scheduler;
import bench.world.World;
import bench.world.faults.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import node.Node;
import node.RealTimeLoop;
import node.RpcError;

/** One run from the first message to the last, in Maelstrom's phases: init, set-up, work under faults, quiet, the end. */
final class Play<A> {
    static final Duration INIT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration QUIET = Duration.ofSeconds(10);

    private static final double SLOW_MILLIS = 500; // with such a latency a message may take as long as clients wait

    private static final long FEW_MESSAGES = 200; // of which chance may spare every one

    private final World world;
    private final Workload<A> workload;
    private final Trial trial;
    private final Consumer<String> nodes;
    private final Saboteur saboteur;
    private Crew<A> crew;
    private List<String> remarks = List.of();
    private boolean hasInitTimedOut;
    private boolean isPlayed; // to its end

    /** @param nodes starts a node of this id, anew after a crash */
    Play(World world, Workload<A> workload, Trial trial, Consumer<String> nodes) {
        this.world = world;
        this.workload = workload;
        this.trial = trial;
        this.nodes = nodes;
        this.saboteur = new Saboteur(world, trial, this::restart);
    }

    /** The whole of it, as one task of the world's loop. */
    void run() {
        world.nodeIds().forEach(nodes);
        initialise();
        if (!world.failures().isEmpty()) return;
        crew = new Crew<>(world, workload, trial.options());
        try {
            world.nodeIds().forEach(crew::setUp);
        } catch (RpcError e) {
            boolean mayBeHeldUp =
                    e.code() == RpcError.TIMEOUT && trial.options().latencyMillis() >= SLOW_MILLIS;
            world.fail("the workload could not be set up: " + e.getMessage()
                    + "; every node must reply to this setup message, even if it ignores the contents"
                    + (mayBeHeldUp
                            ? ". The message may also be queued behind a slow one, as in Maelstrom: try a lower"
                                    + " --latency"
                            : ""));
            return;
        }
        work();
        if (crew.hasFinalPhase()) {
            var growth = world.network().measureGrowth(QUIET);
            pause(QUIET);
            remarks = growth.remark().stream().toList();
            crew.finish();
        }
        isPlayed = true;
    }

    /** Whether a node has ended the run before clients had their last answers. */
    boolean wasCutShort() {
        return !isPlayed && !world.failures().isEmpty();
    }

    private void work() {
        if (world.loop() instanceof Scheduler scheduler) {
            new Waves<>(world, crew, workload, trial, scheduler, this::restart).run();
            return;
        }
        saboteur.start();
        var limit = trial.options().timeLimit();
        trial.script().ifPresentOrElse(script -> crew.follow(script, limit), () -> crew.work(limit));
        saboteur.stop();
    }

    /** All nodes at once, each by a client of its own that does nothing else. */
    private void initialise() {
        var nodes = world.nodeIds();
        var waiting = nodes.stream().map(node -> world.loop().<Void>await(this)).toList();
        for (int i = 0; i < nodes.size(); i++) {
            int number = i;
            world.loop().after(0, () -> {
                initialise(nodes.get(number), "c" + number);
                waiting.get(number).complete(null);
            });
        }
        for (var initialised : waiting) initialised.get();
    }

    private void initialise(String node, String clientId) {
        try {
            sendInit(node, clientId);
        } catch (RpcError e) {
            hasInitTimedOut |= e.code() == RpcError.TIMEOUT;
            boolean mayHoldBack = e.code() == RpcError.TIMEOUT && world.loop() instanceof RealTimeLoop;
            world.fail(node + " could not be initialised: " + e.getMessage()
                    + (mayHoldBack
                            ? ". Check that it is not stuck, ends each message with a newline, and flushes stdout"
                            : ""));
        }
    }

    private void sendInit(String node, String clientId) {
        var client = workload.client(trial.options());
        world.settle(clientId, client);
        client.join(clientId);
        try {
            client.rpc(node, new Node.Init(node, world.nodeIds()), INIT_TIMEOUT);
        } finally {
            world.remove(clientId);
        }
    }

    /** All that a node is told before the first operation, after a crash once more. It may crash again before it answers. */
    private void restart(String node) {
        nodes.accept(node);
        try {
            sendInit(node, crew.nextClientId(node));
            crew.setUp(node);
        } catch (RpcError e) {
            if (e.code() != RpcError.TIMEOUT && !world.isKilled(node))
                world.fail(node + " could not be initialised after a crash: " + e.getMessage());
        }
        world.isBack(node);
    }

    private void pause(Duration duration) {
        var passed = world.loop().<Void>await(this);
        world.loop().after(duration.toNanos(), () -> passed.complete(null));
        passed.get();
    }

    boolean hasInitTimedOut() {
        return hasInitTimedOut;
    }

    /** Whether all nodes have started and been told who they are. */
    boolean isAtWork() {
        return crew != null;
    }

    /** Whether {@code clientId} runs operations at present, as opposed to setting up a node. */
    boolean isWorker(String clientId) {
        return crew != null && crew.isWorker(clientId);
    }

    /** Returns observations about the run that do not affect its verdict. */
    List<String> remarks() {
        return remarks;
    }

    /** See {@link Liveness#anomaly}. */
    Optional<Anomaly> unresponsive(Set<String> reported) {
        return crew == null ? Optional.empty() : crew.liveness().anomaly(reported);
    }

    History<A> history() {
        return crew == null ? new History<>(List.of()) : crew.history();
    }

    /**
     * What of all that was to go wrong did not; null where everything did. Of several faults one may be for messages of a kind
     * that these nodes do not send, or so few that all were spared; then the others show what they show, if one has struck.
     */
    String spared() {
        var faults = trial.options().faults();
        boolean isAlone = world.nodeIds().size() == 1; // who wants to see it crash does not ask for a partition too
        if (trial.options().partition() && !saboteur.cutSomebody() && !(isAlone && !faults.isEmpty()))
            return Judge.NO_PARTITION;
        var damage = world.network().damage();
        var traffic = world.network().traffic();
        boolean hasAnyStruck = faults.stream().anyMatch(fault -> damage.strikes(fault) > 0);
        var idle = faults.stream()
                .filter(fault -> damage.strikes(fault) == 0)
                .filter(fault -> !hasAnyStruck
                        || switch (fault) {
                            case SLOW, PAUSE, CRASH, CLOCK -> true;
                            case PARTITION -> traffic.servers() > traffic.services();
                            case SERVICE_TIMEOUT -> traffic.services() > FEW_MESSAGES;
                            default -> traffic.servers() > 0;
                        })
                .map(Fault::word)
                .toList();
        return idle.isEmpty() ? null : "these faults affected nothing: " + String.join(", ", idle);
    }

    /** The answers to clients that were none. */
    Optional<Anomaly> malformed() {
        return crew == null ? Optional.empty() : crew.malformed();
    }

    /** How many operations, by kind, were not answered with ok because their node was down or paused. */
    Map<String, Long> excused() {
        return crew == null ? Map.of() : crew.excused();
    }
}
