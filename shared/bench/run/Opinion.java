package bench.run;

import bench.checker.Anomaly;
import bench.checker.Findings;
import java.util.ArrayList;
import java.util.List;

/**
 * The verdict on one run, with its reasons. {@link Opinions} computes one.
 *
 * @param findings what the workload's checker found
 * @param anomalies everything that is wrong, including the checker's anomalies
 * @param vacuous why the run proves nothing, or null if it proves something
 * @param remarks observations that do not affect the verdict
 */
public record Opinion(Findings findings, List<Anomaly> anomalies, String vacuous, List<String> remarks) {
    public Opinion(Findings findings, List<Anomaly> anomalies, String vacuous) {
        this(findings, anomalies, vacuous, List.of());
    }

    /** Returns this opinion with one more remark. */
    public Opinion remarking(String remark) {
        var more = new ArrayList<>(remarks);
        more.add(remark);
        return new Opinion(findings, anomalies, vacuous, List.copyOf(more));
    }

    public Verdict verdict() {
        if (anomalies.stream().anyMatch(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS)) {
            return Verdict.FAIL;
        }
        return vacuous != null ? Verdict.VACUOUS : Verdict.PASS;
    }

    Opinion with(Anomaly anomaly) {
        var more = new ArrayList<>(anomalies);
        more.add(anomaly);
        return new Opinion(findings, List.copyOf(more), vacuous, remarks);
    }
}
