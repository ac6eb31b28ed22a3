package bench.checker;

import bench.history.History;
import bench.history.Operation;
import java.util.Objects;
import java.util.Set;

/**
 * Checks that every echo came back as it was sent. Maelstrom rejects an echo that got a definite error, but overlooks
 * one that timed out or got an indefinite error.
 */
public final class EchoChecker implements Checker<EchoChecker.Echo> {
    /**
     * Asks a node to give something back.
     *
     * @param value any JSON value: as invoked what was sent, as completed what came back
     */
    public record Echo(Object value) {
        public Echo {
            value = PlainJson.of(value);
        }
    }

    @Override
    public Set<String> anomalies() {
        return Set.of("mismatch", "unanswered");
    }

    @Override
    public Findings check(History<Echo> history) {
        var mismatch = Tally.fails("mismatch");
        var operations = history.operations();
        boolean hasDefiniteError = operations.stream().anyMatch(Operation::isFailed);
        var unanswered = hasDefiniteError ? Tally.fails("unanswered") : Tally.violates("unanswered");
        for (var operation : operations) {
            var sent = operation.invocation().action().value();
            if (!operation.isOk())
                unanswered.add(
                        Evidence.of(operation.invocation()).ofValue(sent),
                        () -> Tally.at(operation.invocation()) + " sent " + Tally.json(sent) + " but received no echo");
            else if (!Objects.equals(sent, operation.completion().action().value()))
                mismatch.add(
                        Evidence.of(operation.completion()).ofValue(sent),
                        () -> Tally.at(operation.completion()) + " sent " + Tally.json(sent) + " but received "
                                + Tally.json(operation.completion().action().value()));
        }
        return Findings.of(
                Tally.anomalies(mismatch, unanswered), operations.isEmpty() ? "no echo request was sent" : null);
    }
}
