/**
 * Makes the runs whose results the course's prose predicts, above all in the answers to the questions. Each test quotes
 * its page in a {@link claims.Claim}. Run them with {@code ./jbang test claims.}; the gate leaves them out.
 *
 * <p>A claim needs no test here if a measured table, a scenario, the header of a variant or a node in
 * {@code tests/tasks} shows it. {@code WordsTest} runs every {@code check} command that a page follows with the word
 * "passes" or "fails".
 */
package claims;
