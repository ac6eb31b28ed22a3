package scenarios;

import java.time.Duration;
import kv.Kv;
import node.Node;
import node.Request;
import node.RpcError;

/** Saves each request in lin-kv, and tries again if the store is slow to reply. {@link RetryStorm} overloads it. */
final class RetryingNode extends Node {
    private static final Duration TIMEOUT = Duration.ofMillis(100);
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(200);
    private static final double RETRIES_PER_REQUEST = 0.1;
    private static final double MAX_BUDGET = 10;

    /** When a node tries again. */
    enum Policy {
        AT_ONCE("retry at once"),
        BACKOFF("backoff"),
        BUDGET("retry budget");

        final String label;

        Policy(String label) {
            this.label = label;
        }
    }

    record Save(int value) implements Request<SaveOk> {}

    record SaveOk() {}

    private record Write(String key, int value) implements Request<WriteOk> {}

    private record WriteOk() {}

    private final Policy policy;
    private double budget = MAX_BUDGET;

    RetryingNode(Policy policy) {
        this.policy = policy;
        on(Save.class, this::save);
    }

    // tag::save[]
    private SaveOk save(Save request) {
        budget = Math.min(MAX_BUDGET, budget + RETRIES_PER_REQUEST);
        for (int attempt = 1; ; attempt++) {
            try {
                rpc(Kv.LIN, new Write("latest", request.value()), TIMEOUT);
                return new SaveOk();
            } catch (RpcError timeout) {
                boolean isOverBudget = policy == Policy.BUDGET && budget < 1;
                if (attempt == MAX_ATTEMPTS || isOverBudget) {
                    throw timeout;
                }
                budget--;
                if (policy == Policy.BACKOFF) {
                    sleep(backoff(attempt));
                }
            }
        }
    }
    // end::save[]

    /** Doubles with each attempt, and has jitter. */
    private Duration backoff(int attempt) {
        long meanNanos = FIRST_BACKOFF.toNanos() << (attempt - 1);
        return Duration.ofNanos(random().nextLong(2 * meanNanos));
    }
}
