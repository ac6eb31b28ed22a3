/**
 * Judges each step of a node in stages 8 and 9. {@link bench.steps.StepJudge} turns what nodes do into steps, and the
 * classes whose names end in {@code Rules} say which steps are forbidden. Internal: any release may change it.
 *
 * <p>Some rules assume a part of the starter that a correct design may replace. The judge then leaves out:
 *
 * <ul>
 *   <li>with further messages, such as a pre-vote: the rules that count votes and acknowledgements;
 *   <li>with other files or records on the disk: the rules that read the disk;
 *   <li>with log entries of the node's own in 8e: the rules about majorities and changes of members;
 *   <li>with further commands or replicated state in stage 9: most rules about shards and transactions, or only two if
 *       the commands just read;
 *   <li>with other fields or messages in place of the starter's: all step rules.
 * </ul>
 */
package bench.steps;
