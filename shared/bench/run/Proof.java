package bench.run;

import bench.checker.Anomaly;
import bench.checker.AnomalyTrait;
import bench.checker.Symptom;
import java.util.List;
import java.util.Set;

/** What a kind of run can prove. {@link Ruling} ignores its other anomalies. */
public enum Proof {
    EVERYTHING,

    /** All but that something did not happen often enough, which a correct node can show in a few operations. */
    SHORT_RUN,

    /** That something wrong happened, as opposed to too few operations succeeding. An abandoned request counts. */
    SAFETY,

    /** As {@link #SAFETY}, but not that a reply was late, because a crowd of clients queues up at any node. */
    OVERLAP,

    /** As {@link #OVERLAP}, but a value must also be missing in a repeat that gives the nodes time for any backlog. */
    OVERLOAD,

    /** That a type of request never succeeds, unless the run also violates safety, which the later runs show better. */
    SERVICE,

    /** That a type of request never succeeds, or that a node serves no final read. Others may time out. */
    PROGRESS;

    List<Anomaly> provenAmong(List<Anomaly> found) {
        return found.stream().filter(anomaly -> proves(anomaly, found)).toList();
    }

    private boolean proves(Anomaly anomaly, List<Anomaly> found) {
        boolean isAbandoned = anomaly.has(Symptom.Abandoned.class);
        return switch (this) {
            case EVERYTHING -> true;
            case SHORT_RUN -> !AnomalyTrait.NEEDS_FULL_RUN.appliesTo(anomaly.type());
            case SAFETY ->
                isAbandoned || SHORT_RUN.proves(anomaly) && !AnomalyTrait.ABOUT_PROGRESS.appliesTo(anomaly.type());
            case OVERLAP, OVERLOAD ->
                isAbandoned || SAFETY.proves(anomaly) && !AnomalyTrait.LATE.appliesTo(anomaly.type());
            case SERVICE ->
                anomaly.type().equals(OperationCounts.NEVER_OK)
                        && found.stream().noneMatch(SAFETY::proves);
            case PROGRESS ->
                isAbandoned || Set.of(OperationCounts.NEVER_OK, "never-read").contains(anomaly.type());
        };
    }

    /** Whether a run that has only this anomaly proves it. */
    public boolean proves(Anomaly anomaly) {
        return proves(anomaly, List.of(anomaly));
    }
}
