/**
 * Measures and compares designs, for {@code score}, {@code watch}, the notebook and the site.
 *
 * <p>Each run gives one value of each {@link score.Figure}, and {@link score.Samples} holds them by seed. A
 * {@link score.Change} says what two sets of samples show, by the standard of {@link score.Evidence}.
 * {@link score.Scoring} measures one node, a {@link score.Contest} adds runs until it can compare several, and a
 * {@link score.Sweep} varies one.
 */
package score;
