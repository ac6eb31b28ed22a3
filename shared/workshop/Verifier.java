package workshop;

import bench.source.NodeSource;
import workshop.exercise.Exercise;
import workshop.judge.Judgement;

/** Judges a learner's code. It returns a verdict even if the node loops for ever or exits. */
@FunctionalInterface
public interface Verifier {
    Judgement judge(Exercise exercise, NodeSource source);
}
