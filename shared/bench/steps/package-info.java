/**
 * Judges each step of a node in stages 8 and 9. {@link bench.steps.StepJudge} turns what nodes do into steps, and the
 * classes whose names end in {@code Rules} say which steps are forbidden. Internal: any release may change it.
 *
 * <p>A correct design may replace any part of a starter, and what the judge does not recognise, it does not judge:
 *
 * <ul>
 *   <li>{@link bench.source.Starter} has the names that the judge looks for;
 *   <li>{@code Part} groups them into the parts that a node can replace separately;
 *   <li>each rule names the parts that it assumes;
 *   <li>{@code Coverage} knows which parts the nodes of a run have and use, and names the rules that did not apply.
 * </ul>
 */
package bench.steps;
