package bench.explain.lines;

import java.lang.classfile.CodeBuilder;
import java.util.function.Consumer;
import sim.event.Place;

/**
 * One small change to a node's code.
 *
 * @param change in source terms, such as {@code nodes() in place of peers()}
 * @param replacement emits the code that replaces one instruction
 */
record Mutation(Site site, Place place, Kind kind, String change, Consumer<CodeBuilder> replacement) {
    /** In the order in which mutants run. */
    enum Kind {
        /** The original code is a well-known trap, such as {@code ==} on references. */
        TRAP,
        LIKELY,
        /** Calls an unrelated method, such as add() for remove(). That is no likely slip: it undoes the statement. */
        UNDOING,
        /** Takes out a call or a condition. Like {@link #UNDOING}, it shows which line matters but is no repair. */
        REMOVAL,
        UNLIKELY,
        /** Another duration. It only hides a wrong result, but it is the usual cure for a missed limit. */
        TIMING
    }
}
