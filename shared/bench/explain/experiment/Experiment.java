package bench.explain.experiment;

/**
 * The result of repeating a failing run without something that it seemed to need.
 *
 * @param confirms whether the failure went away
 * @param sentence the result, for the reader
 */
public record Experiment(boolean confirms, String sentence) {}
