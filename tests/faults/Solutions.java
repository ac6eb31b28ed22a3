package faults;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.function.Supplier;
import node.Node;

/** Loads a stage's solution, such as {@code 3d}, or a variant, such as {@code 3d-hardened}, by its name. */
final class Solutions {
    private Solutions() {}

    /** Compiles a solution, and returns a factory for its nodes. */
    static Supplier<Node> load(String solution) throws SourceProblem {
        Path file = Path.of("challenges", solution.contains("-") ? "variants" : "", solution + ".java");
        return NodeSource.read(file).load();
    }
}
