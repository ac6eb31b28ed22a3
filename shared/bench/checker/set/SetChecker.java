package bench.checker.set;

import bench.checker.Checker;
import bench.checker.Evidence;
import bench.checker.Findings;
import bench.checker.Tally;
import bench.history.History;
import bench.history.Op;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Whether each value that was acknowledged or seen stays, and how long it took to be seen by all. The verdict is that of Jepsen's
 * {@code set-full} as Maelstrom runs it. It does not ask that nodes agree in the end, that reads at the end tell of each value,
 * nor that a client goes on to read what it has read or sent itself; and it does not look at values that are read twice or that
 * nobody sent. A value that nobody sent fails the run here, and the others are warnings.
 */
public final class SetChecker implements Checker<SetAction> {
    @Override
    public Set<String> anomalies() {
        return Set.of("lost", "diverged", "never-read", "stale", "phantom", "duplicated");
    }

    @Override
    public Findings check(History<SetAction> history) {
        var analysis = SetAnalysis.of(history);
        var lost = Tally.fails("lost");
        for (var element : analysis.lost())
            lost.add(Evidence.of(element.known(), element.lastAbsent()).ofValue(element.value()), () -> tell(element));
        var diverged = Tally.warns("diverged");
        for (var element : analysis.divisive())
            diverged.add(
                    Evidence.of(element.keptBy(), element.missedBy()).ofValue(element.value()),
                    () -> tellDivisive(element));
        var neverRead = Tally.warns("never-read");
        for (var element : analysis.neverRead())
            neverRead.add(Evidence.of(element.known()).ofValue(element.value()), () -> tellNeverRead(element));
        var stale = Tally.warns("stale");
        for (var element : analysis.stale())
            stale.add(
                    Evidence.of(element.toldBy(), element.forgottenBy()).ofValue(element.value()),
                    () -> tellStale(element));
        var anomalies = Tally.anomalies(lost, diverged, neverRead, stale, analysis.phantom(), analysis.duplicated());
        var latency = history.hasTimes() ? analysis.stableLatencyMillis() : null;
        return new Findings(anomalies, vacuous(analysis), latency, null);
    }

    /** How long each value took that stayed, the fastest first. */
    public static List<StableLatency> latencies(History<SetAction> history) {
        return SetAnalysis.of(history).stable().stream()
                .map(element -> new StableLatency(
                        element.value(), element.stableLatencyMillis(), element.known(), element.lastAbsent()))
                .sorted(Comparator.comparing(StableLatency::millis))
                .toList();
    }

    private static String tell(Element element) {
        return known(element) + ", but is missing from the last read, by " + Tally.at(element.lastAbsent());
    }

    private static String known(Element element) {
        return "value " + Tally.json(element.value())
                + (isRead(element.known()) ? " was read by " : " was acknowledged to ") + Tally.at(element.known());
    }

    private static boolean isRead(Op<SetAction> op) {
        return op.action() instanceof SetAction.Read;
    }

    private static String tellNeverRead(Element element) {
        return known(element) + ", but no later read succeeded, so it may have been lost";
    }

    private static String tellStale(Element element) {
        return Tally.at(element.forgottenBy()) + " did not read value " + Tally.json(element.value())
                + ", which it had " + (isRead(element.toldBy()) ? "read" : "sent") + " at "
                + Tally.seconds(element.toldBy());
    }

    private static String tellDivisive(Element element) {
        return "the final reads differ: " + Tally.at(element.keptBy()) + " read value " + Tally.json(element.value())
                + ", but " + Tally.at(element.missedBy()) + " did not";
    }

    private static String vacuous(SetAnalysis analysis) {
        if (analysis.elements().isEmpty()) return "no value was sent";
        return analysis.stable().isEmpty() && analysis.lost().isEmpty() ? "no read returned a value" : null;
    }
}
