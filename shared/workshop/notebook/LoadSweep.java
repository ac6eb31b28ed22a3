package workshop.notebook;

import bench.support.Grid;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import score.LoadTables;
import score.Markup;
import score.Sweeps;
import score.plot.LoadPlot;

/**
 * A stage's latest sweep of the rate, as the notebook stores and shows it.
 *
 * @param options the words of its command that follow the nodes
 */
record LoadSweep(int version, int seeds, List<String> options, List<Curve> curves) {
    /** Version 1 has the same fields, but its runs did not wait for a steady state. */
    static final int VERSION = 2;

    private static final Markup MARKUP = Markup.ASCIIDOC;

    /**
     * @param node names the node in a command: a path in the workspace, or one of the course's designs
     * @param fingerprint a hash of the version's code; empty for one of the course's designs
     */
    record Curve(String node, String fingerprint, Sweeps.OfAnswer sweep) {
        Curve {
            Objects.requireNonNull(node);
            Objects.requireNonNull(fingerprint);
            if (!sweep.variesRate()) {
                throw new IllegalArgumentException("a curve has no figures under load");
            }
        }

        /** A curve follows its code when the learner keeps that as a version. Returns nothing if the code is gone. */
        private Optional<Curve> locatedIn(Versions versions) {
            if (fingerprint.isEmpty()) {
                return Optional.of(this);
            }
            return versions.withCode(fingerprint, node)
                    .map(version -> new Curve(versions.pathOf(version), fingerprint, sweep.named(version.name())));
        }
    }

    LoadSweep {
        options = List.copyOf(options);
        curves = List.copyOf(curves);
        if (curves.isEmpty()) {
            throw new IllegalArgumentException("it has no curve");
        }
    }

    /** Returns its section of the stage's page. */
    String text(Versions versions, PlotFiles plots) {
        var blocks = new ArrayList<>(List.of(MARKUP.heading("Under load")));
        if (version < VERSION) {
            blocks.add("WARNING: This sweep is out of date, because its runs did not wait for a steady state. Repeat it"
                    + " with the command below.\n");
        }
        var command = new ArrayList<>(List.of("./jbang", "score"));
        var sweeps = new ArrayList<Sweeps.OfAnswer>();
        for (Curve stored : curves) {
            Optional<Curve> current = stored.locatedIn(versions);
            if (current.isEmpty()) {
                blocks.add("WARNING: " + MARKUP.literal(stored.sweep.answer())
                        + " has changed since this sweep, so its figures are out of date.\n");
            }
            command.add(current.orElse(stored).node);
            sweeps.add(current.orElse(stored).sweep);
        }
        command.addAll(options);
        Grid capacities = new LoadTables(MARKUP).capacities(sweeps);
        blocks.add(plots.add("load", LoadPlot.DESCRIPTION, new LoadPlot(sweeps).svg()));
        blocks.add("The sweep had the options " + MARKUP.literal(String.join(" ", options)) + ".\n");
        blocks.add("." + capacities.title() + "\n" + capacities.inAsciiDoc().asciiDoc("%autowidth"));
        String method = version < VERSION ? "" : LoadTables.method(seeds, sweeps.getFirst()) + "\n";
        blocks.add(StagePage.folded("How to repeat this sweep", method, MARKUP.command(command)));
        return Markup.join(blocks);
    }
}
