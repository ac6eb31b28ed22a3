package puzzles;

import bench.steps.StepJudge;
import bench.steps.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import node.Message;
import puzzles.Move.Kind;
import sim.engine.Engine;
import sim.engine.SimulatedServer;
import sim.event.NodeTimer;
import sim.event.Recorder;
import sim.fault.Act;
import sim.fault.Effect;
import sim.fault.Fault;

/** One run of a puzzle's real nodes in the simulator. It knows which moves are possible, and makes them. */
final class Game {
    static final String NODE_FAILURE = "node failure";

    private static final long SEED = 1;
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(10);

    private final Board board;
    private final Puzzle puzzle;
    private final FrozenTime time;
    private final HeldNetwork network;
    private final Engine engine;
    private final Callers<?> callers;
    private final Optional<StepJudge> steps;
    private final Map<Kind, Integer> budget = new EnumMap<>(Kind.class);
    private boolean isFinished;

    Game(Board board, Recorder recorder) {
        this.board = board;
        puzzle = board.puzzle();
        time = new FrozenTime(recorder);
        network = new HeldNetwork(time, puzzle.heldTypes);
        engine = new Engine(new Engine.Config(SEED, puzzle.nodeIds()), time, network, recorder);
        engine.createServersWith(id -> new SimulatedServer<>(engine, id, board.nodes()));
        callers = new Callers<>(engine, network, board.workload(), board.options());
        steps = Optional.of(board.stepRules())
                .filter(rules -> !rules.isEmpty())
                .map(rules -> new StepJudge(engine, puzzle.stage, rules, time::close));
        steps.ifPresent(engine::observeWith);
    }

    /** Plays the opening and the moves, and returns what {@code look} sees then. */
    <T> T play(List<Move> moves, Function<Game, T> look) {
        var seen = new AtomicReference<T>();
        time.after(0, () -> {
            open();
            moves.forEach(this::make);
            seen.set(look.apply(this));
        });
        try {
            time.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted during a game");
        }
        return Objects.requireNonNull(seen.get(), "a node did not reply to init");
    }

    private void open() {
        engine.startAll((node, error) -> engine.incidents().fail(node + ": " + error.getMessage()));
        puzzle.callers.forEach(callers::connect);
        time.runFor(Duration.ZERO);
        puzzle.budget.keySet().forEach(kind -> budget.put(kind, puzzle.opening.size()));
        for (String part : puzzle.opening) {
            Set<Move> possible = choices().keySet();
            make(possible.stream()
                    .filter(move -> move.toString().contains(part))
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalStateException("the opening's \"" + part + "\" is none of " + possible)));
        }
        budget.putAll(puzzle.budget);
        network.cut(puzzle.cutLink);
    }

    private void make(Move move) {
        choices().get(move).run();
        budget.computeIfPresent(move.kind(), (_, left) -> left - 1);
        time.runFor(Duration.ZERO);
    }

    private Map<Move, Runnable> choices() {
        var choices = new LinkedHashMap<Move, Runnable>();
        for (Callers<?>.Session session : callers.sessions()) {
            session.nextRequest()
                    .ifPresent(request -> choices.put(
                            new Move(Kind.REQUEST, session.name(), Callers.label(request)), session::sendNext));
        }
        Map<String, HeldNetwork.Held> waiting = network.waiting();
        waiting.forEach((name, message) -> {
            choices.put(new Move(Kind.DELIVER, name, "Deliver"), () -> network.deliver(message));
            if (allows(Kind.DROP)) {
                choices.put(new Move(Kind.DROP, name, "Drop"), () -> network.drop(message));
            }
            if (allows(Kind.DUPLICATE)) {
                choices.put(new Move(Kind.DUPLICATE, name, "Duplicate"), () -> network.hold(message));
            }
        });
        engine.nodeIds().forEach(node -> addChoicesAt(node, choices));
        if (!puzzle.finalReaders.isEmpty()
                && waiting.isEmpty()
                && !callers.results().isEmpty()) {
            choices.put(new Move(Kind.FINISH, "End the run", "Wait 10 s, then read"), this::finish);
        }
        return choices;
    }

    private void addChoicesAt(String node, Map<Move, Runnable> choices) {
        if (allows(Kind.TIMER)) {
            for (NodeTimer timer : engine.server(node).runningTimers()) {
                String name = node + " " + timer.name();
                if (name.matches(puzzle.timerPattern)) {
                    String label = name.replaceFirst(puzzle.timerPattern, puzzle.timerLabel);
                    choices.putIfAbsent(new Move(Kind.TIMER, node, label), () -> fire(node, timer));
                }
            }
        }
        if (allows(Kind.CRASH)) {
            choices.put(new Move(Kind.CRASH, node, "Crash and restart"), () -> crashAndRestart(node));
        }
    }

    private boolean allows(Kind kind) {
        return budget.getOrDefault(kind, 0) > 0;
    }

    /** The pause before a retry is no choice of its own. */
    private void fire(String node, NodeTimer timer) {
        network.noteInput(node, timer.name());
        time.after(0, timer::fire);
        time.runFor(Duration.ZERO);
        engine.server(node).runningTimers().stream()
                .filter(pause -> pause.name().equals("sleep"))
                .forEach(pause -> time.after(0, pause::fire));
    }

    private void crashAndRestart(String node) {
        var crash = new Act(Fault.CRASH, time.nanoTime(), new Effect.Crash(node));
        engine.faults().begin(crash);
        time.runFor(Duration.ZERO);
        engine.faults().end(crash);
        time.after(0, () -> engine.restart(node, "c-" + node + "-" + engine.incarnation(node), () -> {}));
    }

    private void finish() {
        isFinished = true;
        network.heal();
        time.runFor(QUIET_PERIOD);
        callers.beginFinalPhase();
        for (Puzzle.Caller reader : puzzle.finalReaders) {
            callers.connect(reader).sendNext();
            time.runFor(Duration.ZERO);
        }
    }

    private Optional<Position.Verdict> verdict() {
        Optional<Violation> violation = steps.flatMap(StepJudge::violation);
        if (violation.isPresent()) {
            return violation.map(step -> new Position.Verdict(step.rule().sentence(), step.fact()));
        }
        if (engine.incidents().hasFailures()) {
            return board.verdictOn(
                    NODE_FAILURE,
                    callers.reword(engine.incidents().failures().getFirst().text()));
        }
        if (!isFinished && !puzzle.finalReaders.isEmpty()) {
            return Optional.empty();
        }
        return callers.anomalies().stream()
                .flatMap(anomaly -> board.verdictOn(anomaly.type(), callers.reword(anomaly.text())).stream())
                .findFirst();
    }

    Position position(List<Position.Field> fields) {
        var flights = new ArrayList<Position.Flight>();
        network.waiting().forEach((name, held) -> {
            Message message = held.message();
            flights.add(new Position.Flight(name, message.src(), message.dest(), message.type()));
        });
        Optional<Position.Verdict> verdict = verdict();
        List<Move> moves = isFinished || verdict.isPresent()
                ? List.of()
                : List.copyOf(choices().keySet());
        var results = new ArrayList<>(callers.results());
        if (!isFinished) {
            engine.nodeIds().forEach(node -> network.lastUnheldReplyTo(node).ifPresent(results::add));
        }
        return new Position(fields, flights, results, verdict, moves);
    }

    /** It includes the verdict, which may depend on the order of moves that no node can tell apart. */
    String fingerprint() {
        return network.fingerprint() + budget + verdict();
    }
}
