//SOURCES ../../../challenges/raft/ServiceNode.java
//MAIN TotalNode

import node.Request;
import node.RpcError;

/**
 * Adds up numbers. Its request {@code read} has the name of one that the key-value store has too. It refuses -1, fails
 * an assertion at -2, and overflows the stack at -3.
 */
final class Total extends Service {
    record Plus(long delta) implements Request<PlusOk> {}

    record PlusOk(long sum) {}

    record Read() implements Request<PlusOk> {}

    record Saved(long total) {}

    private long sum;

    Total() {
        on(Plus.class, this::plus);
        on(Read.class, _ -> new PlusOk(sum));
        keepInSnapshots(Saved.class, () -> new Saved(sum), saved -> sum = saved.total());
    }

    private PlusOk plus(Plus request) {
        if (request.delta() == -1) {
            throw new RpcError(1001, "too small");
        }
        if (request.delta() == -2) {
            sum++;
            throw new AssertionError("a bug after a change");
        }
        if (request.delta() == -3) {
            return plus(request);
        }
        sum = Math.addExact(sum, request.delta());
        return new PlusOk(sum);
    }
}

final class TotalNode extends ServiceNode {
    TotalNode() {
        super(new Total());
    }
}
