package sim.fault;

/** A node's next timer of this name fires now, if it has one. This clock fault is never drawn at random. */
public record EarlyTimer(String node, String timer) implements Effect {}
