package score;

import bench.check.Target;
import bench.checker.Anomaly;
import bench.gallery.Exhibit;
import bench.gallery.Variant;
import bench.run.Stage;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.SourceProblem;
import bench.workload.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sim.fault.Fault;

/**
 * A node to measure: a stage's solution, one of its variants, or a user's file or program.
 *
 * @param name its name in tables
 * @param header what the course knows about it; empty for a user's node
 * @param options the options of {@code check} that change each of its runs
 */
public record Entrant(String name, Stage stage, Path file, Optional<Header> header, List<String> options) {
    public Entrant(String name, Stage stage, Path file, Optional<Header> header) {
        this(name, stage, file, header, List.of());
    }

    /**
     * What a variant's header says.
     *
     * @param source who published the design
     * @param knownProblem a bug that few seeds show, such as "lost within 25 seeds", or an empty string
     * @param flaw what its chapter calls its bug, such as "split brain", or an empty string
     * @param survives the faults that it claims to survive; empty if it makes no such claim
     * @param brokenBy the faults in the runs that show it failing
     */
    public record Header(
            String idea, String source, String knownProblem, String flaw, List<String> survives, Set<Fault> brokenBy) {
        static final Header NONE = new Header("", "", "", "", List.of(), Set.of());

        /** Falls back on the name of the anomaly, without the words on which runs showed it. */
        String flawOr(String problem) {
            String aroundAnomaly = "( in another run| within \\d+ seeds|" + Row.BEYOND_THE_TASK + ")$";
            return flaw.isEmpty() ? problem.replaceAll(aroundAnomaly, "") : flaw;
        }
    }

    public static Entrant ofUser(String name, Stage stage, Path file) {
        return new Entrant(name, stage, file, Optional.empty());
    }

    /** @param root the course's top folder */
    public static Entrant solution(Stage stage, Path root) {
        Path file = root.resolve("challenges").resolve(stage.id() + ".java");
        return new Entrant(stage.id(), stage, file, Optional.of(Header.NONE));
    }

    /**
     * Returns the stage's solution, followed by its variants.
     *
     * @throws SourceProblem if a variant's header is malformed
     */
    public static List<Entrant> of(Stage stage, Path root) throws SourceProblem {
        var entrants = new ArrayList<>(List.of(solution(stage, root)));
        for (Variant variant : Variant.of(stage, root)) {
            var header = new Header(
                    variant.idea(),
                    variant.source(),
                    knownProblem(variant),
                    flaw(variant, root),
                    variant.survives(),
                    brokenBy(variant));
            entrants.add(
                    new Entrant(variant.toString().replace(".java", ""), stage, variant.file(), Optional.of(header)));
        }
        return entrants;
    }

    /** A run's partitions get the blame only if it has no other fault. A run with stricter rules does not count. */
    private static Set<Fault> brokenBy(Variant variant) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        for (Exhibit exhibit : variant.exhibits()) {
            Options run = Exhibit.trials(exhibit.run()).getFirst().options();
            boolean fails = exhibit.claims().stream()
                    .anyMatch(claim -> claim.severity() == Anomaly.Severity.FAILS
                            && !claim.anomaly().equals(Verdict.VACUOUS.word()));
            if (fails && !hasOtherModels(exhibit, variant.stage())) {
                faults.addAll(run.faults().isEmpty() && run.partition() ? Set.of(Fault.PARTITION) : run.faults());
            }
        }
        return faults;
    }

    /** Reads a chapter's attribute such as {@code :wrong-in-turn: half a transaction}. */
    private static String flaw(Variant variant, Path root) throws SourceProblem {
        String name = variant.toString().replaceFirst("^\\w+(-.*)\\.java$", "wrong$1");
        return ChapterHeader.of(variant.stage(), root).attribute(name);
    }

    /** A failure under other faults says nothing about the stage's own runs, so it does not count. */
    private static String knownProblem(Variant variant) {
        return variant.exhibits().stream()
                .filter(exhibit -> exhibit.run().startsWith(variant.stage().id())
                        && !exhibit.run().contains("--faults"))
                .map(exhibit -> describe(exhibit, variant.stage()))
                .findFirst()
                .orElse("");
    }

    /** Tables report on the official run, so a number of seeds is given only for an anomaly that this run shows. */
    private static String describe(Exhibit exhibit, Stage stage) {
        Exhibit.Claim claim = exhibit.claims().getFirst();
        if (hasOtherModels(exhibit, stage)) {
            return claim.anomaly() + Row.BEYOND_THE_TASK;
        }

        boolean isOfficialRun = exhibit.run().equals(stage.id());
        return claim.anomaly() + (isOfficialRun ? " within " + exhibit.mostSeeds() + " seeds" : " in another run");
    }

    private static boolean hasOtherModels(Exhibit exhibit, Stage stage) {
        Options official = stage.runs().getFirst().with(List.of()).options();
        Options run = Exhibit.trials(exhibit.run()).getFirst().options();
        return !run.consistencyModels().equals(official.consistencyModels());
    }

    public boolean isUsers() {
        return header.isEmpty();
    }

    /** Whether it is Java source, and not an executable. */
    public boolean isSource() {
        return file.toString().endsWith(".java");
    }

    public Entrant named(String other) {
        return new Entrant(other, stage, file, header, options);
    }

    /** Returns this node as a solution of another stage with the same task. */
    public Entrant as(Stage other) {
        return new Entrant(name, other, file, header, options);
    }

    public static boolean isSameFile(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false; // One of them does not exist.
        }
    }

    Entrant copiedTo(Path copy) {
        return new Entrant(name, stage, copy, header, options);
    }

    /**
     * Returns this node with its runs changed by these options.
     *
     * @throws bench.support.UserError if its stage cannot run with them
     */
    public Entrant under(List<String> given) {
        Target.requireMeaning(given, target().trials(given));
        return new Entrant(name, stage, file, header, given);
    }

    /** Returns its options followed by more, which win. */
    List<String> optionsWith(List<String> more) {
        return Stream.concat(options.stream(), more.stream()).toList();
    }

    /** Returns the stage's runs under its options, and under more. */
    public List<Trial> trials(List<String> more) {
        return target().trials(optionsWith(more));
    }

    public Target target() {
        return new Target(file.toString(), file, Optional.of(stage));
    }
}
