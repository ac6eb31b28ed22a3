package bench.checker.election;

import java.time.Duration;
import java.util.List;

/**
 * A time in which the nodes of {@code majority} run, reach each other without any fault, and exchange no messages with
 * the other nodes. Times count from the start of the history.
 */
public record CalmPeriod(Duration start, Duration end, List<String> majority) {}
