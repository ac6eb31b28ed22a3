package bench.checker;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/**
 * How the judge treats an anomaly. The catalogue, {@code challenges/exercises/anomalies.toml}, gives each anomaly its
 * traits. One that it does not list, such as an anomaly of a user's own workload, has none.
 */
public enum AnomalyTrait {
    /** Something did not happen often enough, which a correct node can show in a short run. */
    NEEDS_FULL_RUN,
    /** Requests did not succeed, which violates no safety property. */
    ABOUT_PROGRESS,
    /** Its evidence is an operation, although nothing is wrong with a value in it, so no value is followed. */
    NOT_ABOUT_VALUES,
    /** The cluster made no progress, so the explanation looks for a loop or a silence. */
    STALL,
    /** A node confirmed something too early. A step is missing from its code, so no line of a trace is to blame. */
    EARLY_CONFIRMATION,
    /** The judge finds it by reading the source, so there is no run to replay. */
    FOUND_IN_SOURCE,
    /** A reply or a value came late, or a request did not succeed. A busy machine can cause that. */
    LATE,
    /** The nodes had not finished their work when the judge looked. A busy machine can cause that, as can a race. */
    UNFINISHED,
    /** A value is missing from the reads. That proves a loss only if some client finished its final reads. */
    UNREAD,
    /** The checker could not judge a rule. A stage's check is then vacuous, and no task may allow it. */
    UNDECIDED;

    // Generated from the catalogue by WRITE_ANOMALIES=1 ./jbang test AnomalyCatalogTest; do not edit
    private static final Map<String, List<AnomalyTrait>> BY_ANOMALY = Map.ofEntries(
            entry("diverged", List.of(UNFINISHED)),
            entry("unanswered", List.of(ABOUT_PROGRESS, NOT_ABOUT_VALUES, STALL, LATE)),
            entry("lost", List.of(UNFINISHED, UNREAD)),
            entry("never-read", List.of(NEEDS_FULL_RUN, NOT_ABOUT_VALUES, LATE)),
            entry("too slow", List.of(LATE)),
            entry("wrong final read", List.of(UNFINISHED)),
            entry("lost-write", List.of(UNREAD)),
            entry("unseen", List.of(UNFINISHED, UNREAD)),
            entry("only-empty-polls", List.of(NEEDS_FULL_RUN, UNFINISHED)),
            entry("committed-offset-unseen", List.of(UNFINISHED)),
            entry("forgotten-write", List.of(UNFINISHED)),
            entry("nothing-read", List.of(NEEDS_FULL_RUN, UNFINISHED)),
            entry("nothing-shared", List.of(NEEDS_FULL_RUN, UNFINISHED)),
            entry("cycle-search-timeout", List.of(UNDECIDED)),
            entry("no leader", List.of(STALL, UNFINISHED)),
            entry("unstable leader", List.of(STALL, UNFINISHED)),
            entry("no failover", List.of(NOT_ABOUT_VALUES, STALL, UNFINISHED)),
            entry("members not replaced", List.of(STALL, UNFINISHED)),
            entry("no catch-up", List.of(EARLY_CONFIRMATION)),
            entry("stranded shard", List.of(STALL, UNFINISHED)),
            entry("locked key", List.of(STALL, UNFINISHED)),
            entry("false move", List.of(EARLY_CONFIRMATION)),
            entry("needless abort", List.of(STALL, UNFINISHED)),
            entry("leftover data", List.of(UNFINISHED)),
            entry("never ok", List.of(NEEDS_FULL_RUN, STALL, LATE)),
            entry("malformed answer", List.of(NOT_ABOUT_VALUES)),
            entry("unavailable", List.of(ABOUT_PROGRESS, LATE)),
            entry("mostly unanswered", List.of(NEEDS_FULL_RUN, NOT_ABOUT_VALUES, STALL, LATE)),
            entry("unresponsive", List.of(ABOUT_PROGRESS, NOT_ABOUT_VALUES, STALL, LATE)),
            entry("out of service", List.of(ABOUT_PROGRESS, NOT_ABOUT_VALUES, STALL, LATE)),
            entry("late answer", List.of(LATE)),
            entry("late request", List.of(LATE)),
            entry("hazard", List.of(FOUND_IN_SOURCE)),
            entry("jbang run fails", List.of(FOUND_IN_SOURCE)),
            entry("silent nodes", List.of(LATE)));

    /** Returns whether the anomaly of this name has this trait. */
    public boolean appliesTo(String anomaly) {
        return BY_ANOMALY.getOrDefault(anomaly, List.of()).contains(this);
    }
}
