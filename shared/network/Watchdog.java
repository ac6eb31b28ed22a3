package network;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import node.RealTimeLoop;

/** Names a handler that keeps the node's loop from running anything else. */
final class Watchdog {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int CHECKS_TO_REPORT = 5;
    private static final int FRAMES_ON_TERMINAL = 3;
    private static final List<String> LIBRARIES = List.of("node.", "kv.", "network.", "tools.jackson.");

    private final RealTimeLoop loop;
    private final Map<String, String> labels;
    private long lastTurn = -1;

    /** Counted in place of the time, so that a process that was suspended does not blame a handler. */
    private int checksInTurn;

    Watchdog(RealTimeLoop loop, Map<String, String> labels) {
        this.loop = loop;
        this.labels = labels;
    }

    void watch() {
        while (true) {
            LockSupport.parkNanos(INTERVAL.toNanos());
            check();
        }
    }

    void check() {
        if (loop.turns() == lastTurn) {
            checksInTurn++;
            if (checksInTurn == CHECKS_TO_REPORT) {
                loop.runner().map(Thread::getStackTrace).ifPresent(this::report);
            }
            return;
        }
        if (checksInTurn >= CHECKS_TO_REPORT) {
            Background.announce("the handler has returned, and this node serves again");
        }
        checksInTurn = 0;
        lastTurn = loop.turns();
        loop.handOver(() -> {}); // Even an idle loop now has a turn to take.
    }

    private void report(StackTraceElement[] stack) {
        String place = Stream.of(stack)
                .filter(frame -> frame.getModuleName() == null) // The JDK is in modules.
                .filter(frame -> LIBRARIES.stream().noneMatch(frame.getClassName()::startsWith))
                .limit(FRAMES_ON_TERMINAL)
                .map(frame -> "\n    at " + frame)
                .collect(Collectors.joining());
        Background.announce("a handler has not returned for "
                + INTERVAL.multipliedBy(CHECKS_TO_REPORT).toSeconds()
                + " s, and blocks this node. Look for an endless loop or a blocking call. The node's labels are "
                + labels + place);
        Background.log("the whole stack is " + List.of(stack));
    }
}
