package bench.explain.finding;

import sim.event.Place;

/**
 * What one type of message costs.
 *
 * @param msgsPerOp messages between servers, per client operation
 * @param place the line that sent most of them; null if it is unknown
 */
public record Cost(String type, double msgsPerOp, Place place) {}
