package score;

import bench.check.Subject;
import bench.source.SourceProblem;

/** Makes a node ready to run, in the simulator or as processes. */
@FunctionalInterface
public interface NodeBuilder {
    /** @throws SourceProblem if it does not compile, or its constructor throws */
    Subject build(Entrant entrant) throws SourceProblem;
}
