package tools.measure.kit;

import java.time.Duration;

/** Measures the real time since it was created. */
public final class Stopwatch {
    private final long startNanos = System.nanoTime();

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    public double seconds() {
        return elapsed().toNanos() / 1e9;
    }
}
