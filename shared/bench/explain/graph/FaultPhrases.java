package bench.explain.graph;

import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.EarlyTimer;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.NodeChange;
import text.Durations;

/** Puts faults into words. */
public final class FaultPhrases {
    private FaultPhrases() {}

    /** Returns the noun for a kind of fault: {@code partition}, {@code lost message}. */
    public static String noun(Fault fault) {
        return switch (fault) {
            case PARTITION, ONE_WAY, LINK -> "partition";
            case DUPLICATION -> "duplicated message";
            case LOSS -> "lost message";
            case REORDERING, CONTENTION -> "delayed message";
            case SERVICE_TIMEOUT -> "lost reply";
            case SPIKE -> "latency spike";
            case SLOW -> "slow node";
            case PAUSE -> "pause";
            case CRASH -> "crash";
            case CLOCK -> "clock jump";
            case POWER_LOSS -> "power loss";
        };
    }

    /** Returns what happens when a fault begins: {@code n1 crashes}. */
    public static String begin(Act act) {
        return switch (act.effect()) {
            case Cut cut -> (act.fault() == Fault.PARTITION ? "partition: " : "partial partition: ") + sides(cut);
            case EarlyTimer(String node, String timer) -> node + "'s timer \"" + timer + "\" fires early";
            case NodeChange change -> change.description();
            case Effect.Fate fate -> fate(fate);
            case Effect.Spike(long delayNanos) -> "latency rises by " + Durations.rounded(delayNanos);
            case Effect.Slow slow -> slow.node() + " is slow";
            case Effect.Pause(String node) -> node + " is paused";
            case Effect.Crash(String node) -> node + " crashes";
            case Effect.PowerLoss _ -> "power loss: all nodes crash";
            case Effect.Clock(String node, long offsetNanos) ->
                node + "'s clock is " + Durations.rounded(Math.abs(offsetNanos))
                        + (offsetNanos > 0 ? " ahead" : " behind");
        };
    }

    private static String fate(Effect.Fate fate) {
        var delays = fate.delaysNanos();
        return switch (delays.size()) {
            case 0 -> "lost in the network";
            case 1 -> "delayed by " + Durations.rounded(delays.getFirst());
            default -> "duplicated, copy delayed by " + Durations.rounded(delays.getLast());
        };
    }

    /** Returns what happens when a fault ends: {@code n1 restarts}. */
    public static String end(Act act) {
        return switch (act.effect()) {
            case Cut _ -> act.fault() == Fault.PARTITION ? "the partition heals" : "the partial partition heals";
            case EarlyTimer early -> early.node() + "'s timers run normally again";
            case NodeChange change -> afterChange(change);
            case Effect.Fate _ -> "the " + noun(act.fault()) + " is over";
            case Effect.Spike _ -> "latency is back to normal";
            case Effect.Slow slow -> slow.node() + " is back to normal speed";
            case Effect.Pause(String node) -> node + " resumes";
            case Effect.Crash(String node) -> node + " restarts";
            case Effect.PowerLoss _ -> "all nodes restart";
            case Effect.Clock clock -> clock.node() + "'s clock is correct again";
        };
    }

    private static String afterChange(NodeChange change) {
        return change.node() + (change.kind() == NodeChange.Kind.RETIRE ? " stays down" : " has an empty disk");
    }

    /** Returns a note for a message that {@code act} dropped: {@code dropped by the partition n0 | n1}. */
    public static String dropNote(Act act, TracedMessage message) {
        return switch (act.effect()) {
            case Cut cut ->
                groups(cut)
                        .map(groups -> "dropped by the partition " + groups)
                        .orElse("dropped by a partition: " + message.src() + " cannot reach " + message.dest());
            case Effect.Crash(String node) -> node + " is down";
            case Effect.PowerLoss _ -> message.dest() + " is down";
            case NodeChange change -> change.description();
            default -> "lost in the network";
        };
    }

    /** Returns the same as a clause of a sentence: {@code the partition dropped it}. */
    public static String dropClause(Act act) {
        return switch (act.effect()) {
            case Cut _ -> "the partition dropped it";
            case Effect.Crash(String node) -> node + " was down";
            case Effect.PowerLoss _ -> "the power was off";
            case NodeChange change -> change.node() + " was down";
            default -> "the network lost it";
        };
    }

    /** Returns {@code n0 | n1 n2} if the partition makes separate groups, and otherwise the links that are down. */
    private static String sides(Cut cut) {
        return groups(cut).orElseGet(() -> brokenLinks(cut));
    }

    private static Optional<String> groups(Cut cut) {
        var others = new TreeSet<>(cut.deafTo().keySet());
        cut.deafTo().values().forEach(others::addAll);
        return others.isEmpty() ? Optional.empty() : groups(cut, others);
    }

    private static Optional<String> groups(Cut cut, TreeSet<String> others) {
        var first = others.first();
        var group = others.stream()
                .filter(node -> !cut.separates(first, node) && !cut.separates(node, first))
                .toList();
        group.forEach(others::remove);
        boolean isComplete =
                group.stream().allMatch(a -> others.stream().allMatch(b -> cut.separates(a, b) && cut.separates(b, a)));
        if (!isComplete) {
            return Optional.empty();
        }
        String rest = others.isEmpty() ? "" : groups(cut, new TreeSet<>(others)).orElse(String.join(" ", others));
        return Optional.of(String.join(" ", group) + (rest.isEmpty() ? "" : " | " + rest));
    }

    private static String brokenLinks(Cut cut) {
        var links = cut.deafTo().entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> String.join(" ", new TreeSet<>(entry.getValue())) + " cannot reach " + entry.getKey())
                .collect(Collectors.joining(", "));
        return links.isEmpty() ? "none" : links;
    }
}
