package sim.event;

import java.time.Duration;
import java.util.Optional;

/**
 * A node scheduled a task or began to sleep. The timeout of an rpc is not a timer.
 *
 * @param event the index of the next event in the trace
 * @param dueNanos by the world's clock
 * @param place the line that set it; the kernel sets a timer of a constructor later, so that one has none
 */
public record Timer(int event, String node, Duration delay, long dueNanos, Optional<Place> place) {}
