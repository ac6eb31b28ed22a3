package workshop.judge;

import bench.plan.Phase;
import bench.plan.RunKind;

/**
 * Identifies a failed run of an exercise, so that another JVM can make it again with newer code.
 *
 * @param hasFlawedSource whether the node was unsafe or not deterministic. Only then is the costly check repeated.
 */
public record FailedSeed(Phase phase, RunKind kind, long seed, boolean hasFlawedSource) {}
