package score;

import java.util.Map;

/**
 * Further columns for a chapter's tables, from runs that show what its official run cannot. Each column has a key, by
 * which the chapter's header names it, and a value for each design's file name, such as {@code 5c-owners}.
 */
public record Experiments(
        int version,
        Map<String, Measured> figures,
        Map<String, Guarantee> guarantees,
        Map<String, Observation> observations) {
    public static final int VERSION = 1;
    public static final Experiments NONE = new Experiments(VERSION, Map.of(), Map.of(), Map.of());

    /** One figure in each seed. */
    public record Measured(String heading, Figure figure, Map<String, Samples> byDesign) {}

    /** Whether a design kept a promise in all seeds. */
    public record Guarantee(String heading, Map<String, Boolean> byDesign) {}

    /** What a design did in all seeds, in a few words. */
    public record Observation(String heading, Map<String, String> byDesign) {}

    /** Returns a stage's file, relative to the repository. */
    public static String file(String stage) {
        return "docs/measured/score/" + stage + "-experiments.json";
    }
}
