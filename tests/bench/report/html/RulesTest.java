package bench.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.workload.Options;
import bench.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.gallery.Exhibit;

/** The report can say in plain words which rule an anomaly breaks. */
class RulesTest {
    private static final Path RULES = Path.of("shared/bench/report/html/page/rules.js");

    static List<String> workloads() {
        return Workloads.names();
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void everyAnomalyOfAWorkloadHasARule(String workload) throws IOException {
        String rules = Files.readString(RULES);
        Options options = Exhibit.trials("--workload " + workload).getFirst().options();
        List<String> withoutRule = Workloads.named(workload).checker(options).anomalies().stream()
                .map(anomaly -> anomaly.replaceFirst("-(process|realtime)$", ""))
                .filter(anomaly -> !rules.contains("\"" + anomaly + "\": "))
                .toList();
        assertEquals(List.of(), withoutRule, "add these to " + RULES);
    }
}
