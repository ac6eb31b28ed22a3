package tools.gallery;

import bench.gallery.Exhibit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import text.MarkupTable;
import text.Plural;
import tools.gallery.Gallery.Catch;
import tools.gallery.Gallery.Clearance;

/**
 * What the gallery's run showed, as data. This is what {@code gallery --json} writes, names in snake case.
 *
 * @param caught a line for each anomaly that a wrong node has to be caught for
 * @param cleared a line for each run of a right node
 */
public record Report(List<Caught> caught, List<Cleared> cleared) {
    /**
     * @param run a stage's id or Maelstrom's options
     * @param mistake what is wrong with the node
     * @param severity {@code fails} or {@code warns}
     * @param checker who found it; null where nobody did
     * @param seed the first that showed it; null where none did
     * @param mostSeeds how many it may take
     * @param text how it was told, or what was there to see instead
     */
    public record Caught(
            String file,
            String run,
            String mistake,
            String anomaly,
            String severity,
            String checker,
            Long seed,
            int mostSeeds,
            String text) {}

    /** @param alarm what is held against it; null where nothing is */
    public record Cleared(String file, String run, int seeds, String alarm) {}

    public static Report of(List<Catch> catches, List<Clearance> clearances) {
        return new Report(
                catches.stream()
                        .map(each -> new Caught(
                                name(each.exhibit()),
                                each.exhibit().run(),
                                each.exhibit().mistake(),
                                each.claim().anomaly(),
                                each.claim().severity().name().toLowerCase(Locale.ROOT),
                                each.checker(),
                                each.seed(),
                                each.exhibit().mostSeeds(),
                                each.text()))
                        .toList(),
                clearances.stream()
                        .map(each -> new Cleared(
                                each.lookAlike().file().toString(),
                                each.lookAlike().run(),
                                each.seeds(),
                                each.alarm()))
                        .toList());
    }

    private static String name(Exhibit exhibit) {
        return exhibit.file().getFileName().toString();
    }

    /** Who was caught for each anomaly, by checker. */
    public String toAsciiDoc() {
        List<List<String>> rows = caught.stream()
                .filter(each -> each.seed != null)
                .sorted(Comparator.comparing(Caught::checker)
                        .thenComparing(Caught::anomaly)
                        .thenComparing(Caught::file))
                .map(each -> List.of(
                        each.checker,
                        each.anomaly + (each.severity.equals("warns") ? " (note)" : ""),
                        link(each.file),
                        each.seed.toString(),
                        literal(each.text)))
                .toList();
        List<String> header = List.of("Checker", "Anomaly", "Node", "Seed", "What the judge reported");
        return new MarkupTable(header, rows).asciiDoc("cols=\"2,2,3,1,6\"");
    }

    /** The link names the folder because some variants have the same file name as a gallery node. */
    private static String link(String file) {
        return "link:../../tests/gallery/nodes/" + file + "[" + file + "]";
    }

    /** Returns a table cell that shows the sentence as it is, even if it contains AsciiDoc markup. */
    private static String literal(String sentence) {
        String oneLine = sentence.strip().replaceAll("\\s+", " ");
        return "pass:c[" + oneLine.replace("]", "\\]") + "]";
    }

    /** All in one line. */
    public String summary() {
        long missed = caught.stream().filter(each -> each.seed == null).count();
        long accused = cleared.stream().filter(each -> each.alarm != null).count();
        long nodes = caught.stream().map(Caught::file).distinct().count();
        long anomalies = caught.stream()
                .map(each -> each.checker + each.anomaly)
                .distinct()
                .count();
        return Plural.count(nodes, "wrong node") + ", " + Plural.count(anomalies, "anomaly") + ", "
                + (caught.size() - missed) + " of " + caught.size()
                + " caught; " + (cleared.size() - accused) + " of " + cleared.size() + " look-alikes clean";
    }
}
