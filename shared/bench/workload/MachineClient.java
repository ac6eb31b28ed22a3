package bench.workload;

import bench.checker.linearizable.Exchange;
import bench.checker.linearizable.StateMachine;
import java.time.Duration;
import node.Request;

/** Sends each request of a {@link MachineWorkload} as it is. The workload's generator guarantees the casts. */
class MachineClient<Q> extends Client<Exchange> {
    private final StateMachine<?, Q> machine;
    private final Duration timeout;

    MachineClient(StateMachine<?, Q> machine, Duration timeout) {
        this.machine = machine;
        this.timeout = timeout;
    }

    @Override
    public Exchange invoke(String server, Exchange action) {
        return new Exchange(action.request(), replyTo(server, action.request()));
    }

    @SuppressWarnings("unchecked")
    private <M extends Record & Request<Record>> Record replyTo(String server, Object request) {
        return ask(server, (M) request, timeout);
    }

    @Override
    @SuppressWarnings("unchecked")
    public boolean changesNothing(Exchange action) {
        return machine.isReadOnly((Q) action.request());
    }

    @Override
    public boolean isReusable() {
        return true;
    }
}
