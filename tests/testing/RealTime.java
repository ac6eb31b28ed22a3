package testing;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Tag;

/**
 * Marks a long test that mostly waits for brokers or other processes. Such tests run beside the others, but in a JVM of
 * their own: a simulation keeps its carrier thread, and would delay their virtual threads by seconds.
 */
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@Tag(RealTime.TAG)
public @interface RealTime {
    String TAG = "real-time";

    /** A further tag, for a test whose verdict depends on latency or load. It runs last, and alone. */
    String ALONE = "alone";
}
