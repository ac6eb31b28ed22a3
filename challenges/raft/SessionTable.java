import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Applies each command at most once, however often it is in the log (section 8 of the Raft paper).
 *
 * <p>A <i>session</i> sends one command at a time, with growing sequence numbers. So it is enough to remember the
 * latest command of each session. The table is built from the log alone, and is therefore the same on every node.
 *
 * <p>This class expires no sessions, so in stage 8 each restart of a node leaves a few rows behind.
 */
final class SessionTable {
    record Latest(long sequence, Result result) {}

    private final Map<String, Latest> latestBySession = new TreeMap<>();

    // tag::once[]
    void applyOnce(Command command, Function<Operation, Result> stateMachine) {
        Latest latest = latestBySession.get(command.session());
        if (latest == null || command.sequence() > latest.sequence()) {
            Result result = stateMachine.apply(command.operation());
            latestBySession.put(command.session(), new Latest(command.sequence(), result));
        }
    }
    // end::once[]

    /** Returns the command's result if it has been applied, and its session has not moved on. */
    Optional<Result> resultOf(Command command) {
        return Optional.ofNullable(latestBySession.get(command.session()))
                .filter(latest -> latest.sequence() == command.sequence())
                .map(Latest::result);
    }

    boolean hasMovedOn(Command command) {
        Latest latest = latestBySession.get(command.session());
        return latest != null && latest.sequence() > command.sequence();
    }

    Map<String, Latest> snapshot() {
        return new TreeMap<>(latestBySession);
    }

    void restore(Map<String, Latest> snapshot) {
        latestBySession.clear();
        latestBySession.putAll(snapshot);
    }
}
