package workshop.sandbox;

import bench.run.Trial;
import bench.source.NodeFiles;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Tells a learner what grading would refuse in a node, while they can still change it. */
public final class GradingWarning {
    private static final int REASONS_SHOWN = 8;

    private GradingWarning() {}

    /**
     * Returns the lines to show, or none if the node can be graded.
     *
     * @param trials the runs of the node's exercise
     * @param workspace the folder that the learner will hand in
     * @throws SourceProblem if the node does not compile
     */
    public static List<String> about(NodeSource node, List<Trial> trials, Path workspace) throws SourceProblem {
        var reasons = new ArrayList<String>();
        for (String path : NodeFiles.inSubmission(node, workspace).outside()) {
            reasons.add("a //SOURCES line names " + path + ", which is outside the workspace");
        }
        reasons.addAll(ClassFileAudit.forbiddenUses(node, trials));
        if (reasons.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("This file would get no mark, because grading does not allow this:"));
        reasons.stream().limit(REASONS_SHOWN).forEach(reason -> lines.add("  " + reason));
        if (reasons.size() > REASONS_SHOWN) {
            lines.add("  and " + (reasons.size() - REASONS_SHOWN) + " more");
        }
        lines.add("Remove that before you hand the file in, or ask your instructor to mark it by hand.");
        return lines;
    }
}
