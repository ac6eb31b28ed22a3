package sim.event;

import java.lang.reflect.Field;
import java.util.Optional;
import node.Json;
import node.Node;
import node.TimerPurpose;

/** A timer that a node under test has set. It fires at most once: when it is due, or earlier because of a fault. */
public final class NodeTimer {
    private final Node node;
    private final TimerPurpose purpose;
    private final long dueNanos;

    /** Null once the timer has fired. */
    private Runnable task;

    public NodeTimer(Node node, TimerPurpose purpose, long dueNanos, Runnable task) {
        this.node = node;
        this.purpose = purpose;
        this.dueNanos = dueNanos;
        this.task = task;
    }

    public void fire() {
        Runnable due = task;
        task = null;
        if (due != null) {
            due.run();
        }
    }

    public boolean isRunning() {
        return task != null && purpose.isNeeded().getAsBoolean();
    }

    public long dueNanos() {
        return dueNanos;
    }

    boolean isResettable() {
        return purpose instanceof TimerPurpose.Resettable;
    }

    /** Saved tests refer to timers by these names, so they must not change. */
    public String name() {
        return switch (purpose) {
            case TimerPurpose.Periodic periodic -> "every " + periodic.period().toMillis() + " ms";
            case TimerPurpose.Sleep _ -> "sleep";
            case TimerPurpose.DelayedTask _ -> "after";
            case TimerPurpose.RpcTimeout rpc -> Json.typeOf(rpc.request()) + " to " + rpc.dest();
            case TimerPurpose.ConditionTimeout wait ->
                "await " + fieldHolding(wait.condition()).orElse("condition");
            case TimerPurpose.Resettable resettable ->
                fieldHolding(resettable.timer()).orElse("timer");
        };
    }

    private Optional<String> fieldHolding(Object value) {
        for (Class<?> type = node.getClass(); type != Node.class; type = type.getSuperclass()) {
            for (Field field : Fields.of(type)) {
                if (Fields.value(field, node) == value) {
                    return Optional.of(field.getName());
                }
            }
        }
        return Optional.empty();
    }
}
