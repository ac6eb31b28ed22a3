/**
 * Judges each step of a node in stages 8 and 9. {@link bench.steps.StepJudge} turns what nodes do into steps, and the
 * classes whose names end in {@code Rules} say which steps are forbidden. Internal: any release may change it.
 */
package bench.steps;
