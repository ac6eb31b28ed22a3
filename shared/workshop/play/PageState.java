package workshop.play;

import bench.check.Replay;
import bench.explain.graph.FaultPhrases;
import com.fasterxml.jackson.annotation.JsonRawValue;
import java.util.List;
import java.util.Set;
import sim.fault.Act;

/**
 * The reply to a command. Times are microseconds on the history's clock.
 *
 * @param revision changes when the source does, and with each command
 * @param problem why the source cannot run, or empty
 * @param run the report's JSON document, or null if no version of the source could run
 * @param from when the nodes were set up
 * @param until the end of the run so far
 * @param canAdvance whether there is more after that
 * @param isJudged whether the run is complete, with its repairs and final reads
 * @param verdict {@code pass}, {@code fail} or {@code vacuous}; empty if the run has neither been judged nor failed
 * @param canUndo whether the user has removed several actions at once, and done nothing since
 * @param clientsPerNode the most that a node has
 * @param serviceFields the state of a replicated service, or null if the source has none
 */
record PageState(
        int revision,
        String subject,
        String problem,
        @JsonRawValue String run,
        long from,
        long until,
        boolean canAdvance,
        boolean isJudged,
        List<Finding> anomalies,
        String verdict,
        Diagnosis diagnosis,
        List<String> notes,
        List<Row> actions,
        boolean canUndo,
        List<Operations.Example> examples,
        int clientsPerNode,
        SavedTest test,
        List<String> serviceFields) {
    static final long NANOS_PER_MICRO = 1_000;

    /** @param time when it happened. Until the run is judged, the page shows it only from then on. */
    record Finding(String type, String text, boolean fails, long time) {}

    /**
     * @param preface comes before the anomalies, or is empty
     * @param isSpoiler whether the lines may give away a bug that the user wants to find
     * @param time when a failing run goes wrong, and otherwise 0
     */
    record Diagnosis(String preface, List<String> lines, boolean isSpoiler, long time) {}

    /**
     * @param load whether the background load is on after this action
     * @param isIdle whether it is a fault that has had no effect
     */
    record Row(long time, String text, boolean load, boolean isIdle) {}

    static List<Row> rows(Plan plan, Operations<?> operations, Replay replay) {
        Set<Action> idle = IdleActions.in(plan, replay);
        return plan.actions().stream()
                .map(action -> new Row(
                        (replay.run().setUpNanos() + action.timeNanos()) / NANOS_PER_MICRO,
                        describe(action, operations),
                        plan.hasLoadAt(action.timeNanos()),
                        idle.contains(action)))
                .toList();
    }

    private static String describe(Action action, Operations<?> operations) {
        return switch (action) {
            case Action.Request request -> operations.describe(request);
            case Action.Load load -> load.isOn() ? "the background load begins" : "the background load ends";
            case Action.InstantFault fault -> FaultPhrases.begin(new Act(fault.kind(), 0, fault.effect()));
            case Action.BeginFault fault -> FaultPhrases.begin(new Act(fault.kind(), 0, fault.effect()));
            case Action.EndFault fault -> FaultPhrases.end(new Act(fault.kind(), 0, fault.effect()));
            case Action.MessageFault fault ->
                "a message from " + fault.fate().src() + " to " + fault.fate().dest() + " is "
                        + FaultPhrases.begin(new Act(fault.kind(), 0, fault.fate()));
        };
    }
}
