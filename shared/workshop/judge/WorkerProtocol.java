package workshop.judge;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Optional;

/** The messages between a {@link WarmJudge} and its {@link JudgeWorker}, which a {@link Connection} carries. */
final class WorkerProtocol {
    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Request {}

    /**
     * Sent only while the worker is idle.
     *
     * @param lastFailure the run to make first
     * @param export what to write once the submission has been judged
     */
    record Judge(Submission submission, boolean explains, Optional<FailedSeed> lastFailure, Optional<Export> export)
            implements Request {}

    /** A file about the verdict, by its absolute path. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Export {}

    record HtmlFile(String path) implements Export {}

    record JUnitFile(String path) implements Export {}

    /** Ends the current submission early. The worker still reports {@link Idle}. */
    record Cancel() implements Request {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Reply {}

    record Report(JudgeEvent event) implements Reply {}

    /**
     * @param isReusable false if the last node may have left a thread running or the heap full
     * @param defect what the judge has thrown, or an empty string
     */
    record Idle(boolean isReusable, String defect) implements Reply {}

    private WorkerProtocol() {}
}
