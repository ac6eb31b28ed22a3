package node;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Why the kernel sets a timer. A {@link Driver} that simulates uses this to show the timer, and to fire it early. */
public sealed interface TimerPurpose {
    /** The kernel never cancels a timer. One that is no longer needed does nothing when it fires. */
    default BooleanSupplier isNeeded() {
        return () -> true;
    }

    record Periodic(Duration period) implements TimerPurpose {}

    record Sleep() implements TimerPurpose {}

    record DelayedTask() implements TimerPurpose {}

    record RpcTimeout(String dest, Class<?> request, BooleanSupplier isNeeded) implements TimerPurpose {}

    record ConditionTimeout(Condition condition, BooleanSupplier isNeeded) implements TimerPurpose {}

    record Resettable(ResettableTimer timer, BooleanSupplier isNeeded) implements TimerPurpose {}
}
