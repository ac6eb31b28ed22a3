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

    /** Messages an operation of a hub that tells all others as seldom as it may. */
    double hubSays() {
        return others() * 1000 / (limitMillis() - argument("--latency")) / argument("--rate");
    }

    /** Messages an operation of the others, if each value sets out for the hub at once. */
    double leavesSay() {
        return BROADCASTS * others() / argument("--node-count");
    }
}
