package workshop.judge;

import bench.check.Phase;

/**
 * Identifies a failed run of an exercise, so that another JVM can make it again with newer code.
 *
 * @param inspectsNode whether the run showed a flaw of the source. Looking for one takes a second run.
 */
public record FailedSeed(Phase phase, long seed, boolean inspectsNode) {}
