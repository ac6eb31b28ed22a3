package puzzles;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes blocks of code from a node's files. A block starts at the first line that begins with a given text, in the
 * node's own file or else in those that it builds on, and ends when its brackets are closed. Comments that have a line
 * to themselves are left out, because they would do the reading for the player.
 */
final class Excerpt {
    /** @param text without the indentation of its block */
    record Line(String file, int number, String text, boolean beginsBlock) {}

    private Excerpt() {}

    static List<Line> of(NodeSource node, List<String> beginnings) throws SourceProblem {
        var sources = new ArrayList<NodeSource>(List.of(node));
        sources.addAll(node.companions());
        return beginnings.stream()
                .flatMap(beginning -> block(sources, beginning).stream())
                .toList();
    }

    private static List<Line> block(List<NodeSource> sources, String beginning) {
        for (NodeSource source : sources) {
            List<String> lines = source.text().lines().toList();
            for (int index = 0; index < lines.size(); index++) {
                if (lines.get(index).strip().startsWith(beginning)) {
                    return blockAt(source.fileName(), lines, index);
                }
            }
        }
        throw new IllegalStateException(
                "no line of " + sources.getFirst().fileName() + " begins with \"" + beginning + "\"");
    }

    private static List<Line> blockAt(String file, List<String> lines, int start) {
        int indentation = lines.get(start).indexOf(lines.get(start).strip());
        var block = new ArrayList<Line>();
        long depth = 0;
        for (int index = start; index < lines.size() && (index == start || depth > 0); index++) {
            String text = lines.get(index);
            if (!text.isBlank() && !text.strip().startsWith("//")) {
                block.add(new Line(file, index + 1, text.indent(-indentation).stripTrailing(), index == start));
                depth += count(text, "({") - count(text, ")}");
            }
        }
        return block;
    }

    private static long count(String text, String characters) {
        return text.chars().filter(each -> characters.indexOf(each) >= 0).count();
    }
}
