package broker.check;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What the nemesis has done, and when. Thread-safe. */
final class FaultLog {
    private final List<String> lines = new ArrayList<>();
    private final List<Scenario> scenarios = new ArrayList<>();
    private final Map<BrokerFault, Integer> counts = new EnumMap<>(BrokerFault.class);
    private long startNanos = System.nanoTime();

    /** Marks the start of the history. */
    synchronized void startClock() {
        startNanos = System.nanoTime();
    }

    synchronized Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    synchronized void note(String event) {
        lines.add(String.format(
                Locale.ROOT, "%s  %8.3f s  %s", Instant.now(), elapsed().toNanos() / 1e9, event));
    }

    synchronized void began(Scenario scenario) {
        scenarios.add(scenario);
        note("scenario " + scenario);
    }

    synchronized void fired(BrokerFault fault, String event) {
        counts.merge(fault, 1, Integer::sum);
        note(event);
    }

    /** Returns one line per event, with the time of day and the time in the history. */
    synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    synchronized List<Scenario> scenarios() {
        return List.copyOf(scenarios);
    }

    /** Returns how often each fault has fired, without those that have not. */
    synchronized Map<BrokerFault, Integer> counts() {
        return new EnumMap<>(counts);
    }
}
