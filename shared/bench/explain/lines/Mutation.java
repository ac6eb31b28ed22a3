package bench.explain.lines;

import bench.trace.Place;
import java.lang.classfile.CodeBuilder;
import java.util.function.Consumer;

/**
 * One small change to a node's code.
 *
 * @param change in source terms, such as {@code nodes() in place of peers()}
 * @param replacement emits the code that replaces one instruction
 */
record Mutation(Place place, Kind kind, String change, Consumer<CodeBuilder> replacement) {
    /** From the changes that most often undo a slip to those that most often only hide one. */
    enum Kind {
        /** The original code is a well-known trap, such as {@code ==} on references. */
        TRAP,
        LIKELY,
        UNLIKELY,
        /** Another duration. It only hides a wrong result, but it is the usual cure for a missed limit. */
        TIMING
    }
}
