package tools.score;

import bench.run.Stage;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.gallery.Exhibit;
import tools.gallery.Variant;

/**
 * An answer to a stage: ours, or a variant.
 *
 * @param name the file's, without {@code .java}
 * @param idea what a variant does, in a line; empty for our answer
 * @param source who published it; empty for our answer
 * @param knownProblem what is wrong with it, though few seeds show that: "lost within 25 seeds"; else empty
 * @param survives the faults that a variant's header claims it survives; empty if it makes no such claim
 */
public record Entrant(String name, Path file, String idea, String source, String knownProblem, List<String> survives) {
    /**
     * Our answer to {@code stage}, and after it all variants by their names.
     *
     * @param root the clone's top folder
     * @throws SourceProblem where a variant's header cannot be understood
     */
    public static List<Entrant> of(Stage stage, Path root) throws SourceProblem {
        var entrants = new ArrayList<Entrant>();
        entrants.add(new Entrant(
                stage.id(), root.resolve("challenges").resolve(stage.id() + ".java"), "", "", "", List.of()));
        for (var variant : Variant.of(stage, root))
            entrants.add(new Entrant(
                    variant.toString().replace(".java", ""),
                    variant.file(),
                    variant.idea(),
                    variant.source(),
                    problem(variant),
                    variant.survives()));
        return entrants;
    }

    /** As the variant's head tells it of the stage's run; one under other faults says nothing of that. */
    private static String problem(Variant variant) {
        return variant.exhibits().stream()
                .filter(exhibit -> exhibit.run().startsWith(variant.stage().id())
                        && !exhibit.run().contains("--faults"))
                .map(exhibit -> describe(exhibit, variant.stage()))
                .findFirst()
                .orElse("");
    }

    /** Tables report on the official run, so a number of seeds is given only for an anomaly that this run shows. */
    private static String describe(Exhibit exhibit, Stage stage) {
        String anomaly = exhibit.claims().getFirst().anomaly();
        boolean isOfficialRun = exhibit.run().equals(stage.id());
        return isOfficialRun ? anomaly + " within " + exhibit.mostSeeds() + " seeds" : anomaly + " in another run";
    }
}
