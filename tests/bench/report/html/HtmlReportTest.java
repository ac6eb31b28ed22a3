package bench.report.html;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.gallery.Exhibit;
import bench.run.Outcome;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.Optional;
import node.Json;
import org.junit.jupiter.api.Test;
import sim.event.Trace;
import testing.Runs;

/** What a report says about the parts of a run that it lacks. */
class HtmlReportTest {
    private static final int FEW_STATE_VALUES = 200;

    @Test
    void aNoteSaysWhenTheRecordedStateEnds() throws SourceProblem {
        String cutShort = notesOf(new Trace(FEW_STATE_VALUES));

        assertTrue(cutShort.matches(".*state .* only for the first [\\d.]+ m?s\\..*"), cutShort);
        assertFalse(notesOf(new Trace()).contains("state"));
    }

    private static String notesOf(Trace trace) throws SourceProblem {
        var nodes = NodeSource.read(Path.of("challenges", "3a.java")).load();
        var trial = Exhibit.trials("-w broadcast --node-count 1 --rate 50 --time-limit 2")
                .getFirst();
        Outcome outcome = Runs.simulate(nodes, trial, 1, trace);
        String data = HtmlReport.data(ReportedRun.of("3a", "", outcome, Optional.of(trace)), 0);
        return Json.MAPPER.readTree(data).get("notes").toString();
    }
}
