package workshop.judge;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Optional;

/** What the judge reports about a submission, in this order. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
public sealed interface JudgeEvent {
    /** A step has begun, or has finished another of its runs. */
    record Progressed(Step step, int runsDone, int runs) implements JudgeEvent {}

    /** The node's workspace has an assignment, and grading would refuse the node. The lines say why. */
    record WouldGetNoMark(List<String> lines) implements JudgeEvent {}

    /** The Java node has threads of its own, so it runs as processes. The note says what that costs. */
    record RunsAsProcesses(String note) implements JudgeEvent {}

    /** The seed that failed last time passes now. */
    record Rechecked(String result) implements JudgeEvent {}

    record Judged(Judgement judgement) implements JudgeEvent {}

    /**
     * Follows a failed run. Paragraphs are not wrapped. If there is no explanation, the lines say why.
     *
     * @param log what the nodes logged in the run that was explained, with times; absent if no run was
     * @param canDebug whether {@code check --debug} can replay that run
     */
    record Explained(List<String> lines, Optional<List<String>> log, boolean canDebug) implements JudgeEvent {
        Explained(List<String> lines, Optional<List<String>> log) {
            this(lines, log, false);
        }
    }

    /** Answers a request for the HTML report, with its absolute path. */
    record ReportWritten(String file) implements JudgeEvent {}

    /** Answers a request to save the failure as a test. */
    record TestSaved() implements JudgeEvent {}

    /** Answers a request for a report or a test, with a sentence that says why there is none. */
    record NotWritten(String reason) implements JudgeEvent {}

    /** The judge is idle again. */
    record Finished() implements JudgeEvent {}
}
