package bench.explain.finding;

import java.util.List;

/**
 * A limit of a stage that a correct run exceeded.
 *
 * @param limit the measured value must be less than this
 * @param unit of both numbers
 * @param costs the messages by type, most expensive first; empty if the limit is on latency
 */
public record Overrun(double measured, double limit, String unit, List<Cost> costs) {}
