package bench.source;

import java.util.Optional;

/**
 * The first line at which a node uses threads of its own. Such a node is judged as real processes. Running its threads'
 * work on the simulator's loop would hide the races that it really has.
 */
public final class OwnThreads {
    private final Lint.Finding first;

    private OwnThreads(Lint.Finding first) {
        this.first = first;
    }

    /**
     * Compiles {@code source} and looks for threads, executors, asynchronous futures and parallel streams. None of its
     * code runs.
     *
     * @throws SourceProblem if it does not compile
     */
    public static Optional<OwnThreads> in(NodeSource source) throws SourceProblem {
        return Lint.of(Compilation.of(source)).stream()
                .filter(finding -> finding.hazard() == Hazard.THREADS || finding.hazard() == Hazard.PARALLEL)
                .findFirst()
                .map(OwnThreads::new);
    }

    /** Says why the node runs as processes, what is lost, and how to get it back. */
    public String note() {
        return cause() + ", so the judge runs this node as real processes, in real time. You lose exact replay,"
                + " shrinking and source lines in explanations. To get them back, " + remedy() + ".";
    }

    /** Says why {@code feature}, such as {@code --debug}, is not available. */
    public String refusalOf(String feature) {
        return feature + " works only in the simulator, which cannot run this node: " + cause() + "; " + remedy() + ".";
    }

    private String cause() {
        return first.file() + ":" + first.line() + " " + first.hazard().what();
    }

    private String remedy() {
        return first.hazard().instead();
    }
}
