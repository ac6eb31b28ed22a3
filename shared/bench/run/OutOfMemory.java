package bench.run;

import bench.checker.Anomaly;
import bench.checker.Findings;
import bench.checker.Symptom;
import bench.history.History;
import bench.source.Reserve;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Turns a run that fills the heap into a failure of its nodes. */
public final class OutOfMemory {
    private OutOfMemory() {}

    /** Also looks at the causes, because the JVM wraps the error if it was linking a class. */
    public static boolean caused(Throwable problem) {
        return Stream.iterate(problem, Objects::nonNull, Throwable::getCause)
                .anyMatch(OutOfMemoryError.class::isInstance);
    }

    /** Whether the heap filled up during this run. Another run at the same time may have filled it. */
    public static boolean ended(Outcome outcome) {
        return outcome.anomalies().stream().anyMatch(anomaly -> anomaly.has(Symptom.FullHeap.class));
    }

    /** Returns what {@code run} returns, or a failure if it runs out of memory. */
    public static Optional<Outcome> guard(long seed, Trial trial, Supplier<Optional<Outcome>> run) {
        try {
            return run.get();
        } catch (OutOfMemoryError | LinkageError e) {
            if (!caused(e)) {
                throw e;
            }
            Reserve.release();
        }
        Findings findings = trial.workload().checker(trial.options()).check(new History<>(List.of()));
        String text = "the memory is full (" + (Runtime.getRuntime().maxMemory() >> 20)
                + " MB). Check whether the nodes' state or messages grow without bound. If not, use a smaller run, or"
                + " allow more memory with JAVA_TOOL_OPTIONS=-Xmx8g";
        Anomaly anomaly = new Symptom.FullHeap().fails(Outcome.NODE_FAILURE, text);
        var opinion = new Opinion(findings, List.of(anomaly), findings.vacuous());
        return Optional.of(
                new Outcome(seed, new History<>(List.of()), opinion, new Outcome.Stats(0, 0, 0, 0, 0, 0), List.of()));
    }
}
