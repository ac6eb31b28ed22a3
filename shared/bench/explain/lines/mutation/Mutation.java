package bench.explain.lines.mutation;

import bench.trace.Place;
import java.lang.classfile.CodeBuilder;
import java.util.function.Consumer;

/**
 * One small change to a node's code.
 *
 * @param change the change in source terms, to follow "With": {@code nodes() in place of peers()}
 * @param replacement emits the code that replaces the instruction
 */
public record Mutation(Place place, Likelihood likelihood, String change, Consumer<CodeBuilder> replacement) {
    /** How often a change of this kind undoes a slip, as opposed to hiding one. Likelier mutants run first. */
    public enum Likelihood {
        /** The original code is a well-known trap, such as {@code ==} on references. */
        HIGHEST,
        HIGH,
        MEDIUM,
        LOW
    }
}
