package tools;

import bench.check.Monitor;
import bench.checker.Anomaly.Severity;
import bench.gallery.Exhibit;
import bench.report.Table;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import cli.Bench;
import cli.Output;
import cli.ProgressBars;
import cli.Stamp;
import cli.Verb;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.gallery.Gallery;
import tools.gallery.Gallery.Catch;
import tools.gallery.Gallery.Clearance;
import tools.gallery.Gallery.LookAlike;
import tools.gallery.Report;

/** Judges the judge by nodes of which it is known what is wrong with them. */
@Command(
        name = "gallery",
        description = "Tests the judge: each known wrong node must fail with the expected anomaly, and its correct"
                + " look-alike must pass.",
        exitCodeList = {
            "0:every wrong node was caught and every correct node passed",
            "1:a wrong node was missed, a correct node failed, or a node file does not compile or has a bad header",
            Bench.USAGE_TEXT,
            Bench.IO_ERROR_TEXT
        },
        sortOptions = false)
final class GalleryCommand extends Verb {
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    @Parameters(
            arity = "0..1",
            paramLabel = "PATTERN",
            description = "Run only the nodes whose file name, run or anomaly contains this text.")
    private String pattern = "";

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Number of seeds that each correct node must pass. Default: 10.")
    private int seeds = 10;

    @Option(names = "--json", paramLabel = "OUT", description = "Write the results to this file as JSON.")
    private Path json;

    @Option(
            names = "--table",
            paramLabel = "OUT",
            description = "Write an AsciiDoc table of the nodes caught, by checker and anomaly, to this file.")
    private Path table;

    @Option(
            names = "--text",
            paramLabel = "OUT",
            description = "Also write the command and the summary line to this file.")
    private Path text;

    @Override
    public Integer call() throws SourceProblem {
        UserError.unlessBetween("--seeds", seeds, 1, 1_000_000);
        var exhibits = exhibits();
        var results = new Output("--json", json);
        var caughtBy = new Output("--table", table);
        var line = new Output("--text", text);
        results.requireOtherThan(caughtBy);
        line.requireOtherThan(results);
        line.requireOtherThan(caughtBy);
        var stamp = Stamp.of(spec);
        var catches = show(exhibits);
        var clearances = clear(List.copyOf(Gallery.lookAlikes(exhibits)));
        var report = Report.of(catches, clearances);
        results.write(Output.json(report));
        caughtBy.write(Output.text(stamp.above(report.toAsciiDoc())));
        if (text != null) {
            line.write(Output.text(stamp.prompt(text) + report.summary() + "\n"));
        }
        boolean good = catches.stream().allMatch(Catch::isCaught)
                && clearances.stream().allMatch(Clearance::isClean);
        out().println(report.summary());
        return good ? ExitCodes.PASS : ExitCodes.FAIL;
    }

    private List<Exhibit> exhibits() throws SourceProblem {
        var chosen = Gallery.exhibits(Repository.root()).stream()
                .filter(this::isAskedFor)
                .toList();
        if (chosen.isEmpty())
            throw new UserError("no gallery node has \"" + pattern + "\" in its name, run or anomaly; see "
                    + Gallery.nodes(Repository.root()));
        return chosen;
    }

    private boolean isAskedFor(Exhibit exhibit) {
        return exhibit.toString().contains(pattern)
                || exhibit.claims().stream().anyMatch(claim -> claim.anomaly().contains(pattern));
    }

    private List<Catch> show(List<Exhibit> exhibits) {
        var out = out();
        var catches = new ArrayList<Catch>();
        try (var cores = Executors.newFixedThreadPool(CORES)) {
            var shows = new ArrayList<Future<List<Catch>>>();
            for (var exhibit : exhibits) shows.add(cores.submit(() -> Gallery.show(exhibit)));
            for (var show : shows)
                for (var each : show.get()) {
                    catches.add(each);
                    print(out, each);
                }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted between exhibits", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
        return catches;
    }

    private static void print(PrintWriter out, Catch each) {
        var verb = each.claim().severity() == Severity.FAILS ? "caught" : "noted";
        var name = each.exhibit().file().getFileName();
        var anomaly = each.claim().anomaly();
        if (each.isCaught())
            out.println("✓ " + verb + "  " + name + "  " + anomaly + ", seed " + each.seed() + " of "
                    + each.exhibit().run());
        else
            out.println("✗ missed  " + name + "  " + anomaly + ", "
                    + each.exhibit().mostSeeds() + " seeds of " + each.exhibit().run() + "\n    " + each.text());
        out.flush();
    }

    private List<Clearance> clear(List<LookAlike> lookAlikes) {
        var out = out();
        var bars = new Table(out, List.of());
        var clearances = new ArrayList<Clearance>();
        for (var lookAlike : lookAlikes) {
            try (var progress =
                    new ProgressBars(bars, String.valueOf(lookAlike.file().getFileName()))) {
                clearances.add(Gallery.clear(lookAlike, seeds, new Monitor(progress)));
            }
            var clearance = clearances.getLast();
            var name = lookAlike.file() + "  " + seeds + " seeds of " + lookAlike.run();
            out.println(
                    clearance.isClean()
                            ? "✓ clean   " + name
                            : "✗ false alarm  " + name + "\n    " + clearance.alarm());
            out.flush();
        }
        return clearances;
    }
}
