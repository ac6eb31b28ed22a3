package site;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A stage's first official run, as it was scored, and what follows from it. {@code shared/bench/score/Bound.java} derives the
 * bounds.
 *
 * @param arguments Maelstrom's
 * @param bound messages between servers an operation that no answer can do without; 0 where we know none
 */
record OfficialRun(List<String> arguments, double bound) {
    /** The part of all operations that broadcast a value, where there are any. */
    static final double BROADCASTS = 1 / 2d;

    /** @throws BrokenBook where the scores are not there, or of another version */
    static OfficialRun of(Path root, String stage) throws IOException {
        var file = root.resolve(Numbers.scores(stage));
        return new OfficialRun(
                List.of(Measured.read(file, "/stages/0/arguments").asString().split(" ")),
                Measured.read(file, "/stages/0/rows/0/bound_per_op").doubleValue());
    }

    int argument(String name) {
        return Integer.parseInt(arguments.get(arguments.indexOf(name) + 1));
    }

    private int others() {
        return argument("--node-count") - 1;
    }

    /** The latency that every value has to stay below: the bound is made of it, and of the gap between two values. */
    double limitMillis() {
        double gapMillis = 1000 / (leavesSay() * argument("--rate"));
        return argument("--node-count") * 1000 / bound / argument("--rate") - gapMillis;
    }

    /** How long a value may lie if its way has two hops. */
    double restMillis() {
        return limitMillis() - 2 * argument("--latency");
    }

    /** Messages an operation of a hub that tells all others as seldom as it may. */
    double hubSays() {
        return others() * 1000 / (limitMillis() - argument("--latency")) / argument("--rate");
    }

    /** Messages an operation of the others, if each value sets out for the hub at once. */
    double leavesSay() {
        return BROADCASTS * others() / argument("--node-count");
    }

    /** On how many ways, each to one node, all values go. */
    double ways() {
        return BROADCASTS * argument("--rate") * argument("--time-limit") * others();
    }

    /**
     * The time that one of the {@link #ways} exceeds in the mean, if each has two hops and a hop's time is exponential: of n
     * ways, {@code n * (1 + x) * exp(-x)} take longer than x mean hops.
     */
    double slowestWayMillis() {
        double hops = 0;
        for (int i = 0; i < 100; i++) hops = Math.log(ways() * (1 + hops)); // each step is nearer
        return hops * argument("--latency");
    }
}
