package bench.workload;

import bench.checker.Checker;
import bench.checker.linearizable.Exchange;
import bench.checker.linearizable.MachineChecker;
import bench.checker.linearizable.StateMachine;
import bench.checker.linearizable.Values;
import bench.history.Op;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import node.Json;
import node.Request;
import tools.jackson.core.JacksonException;

/**
 * A workload that sends generated requests, and requires the replies to be linearizable for a state machine.
 *
 * @param <Q> the requests, each of which must be a record that implements {@link node.Request}
 */
public class MachineWorkload<Q> implements Workload<Exchange> {
    private final String name;
    private final StateMachine<?, Q> machine;
    private final Function<Turn, ? extends Q> requests;

    public MachineWorkload(String name, StateMachine<?, Q> machine, Function<Turn, ? extends Q> requests) {
        this.name = name;
        this.machine = machine;
        this.requests = requests;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Client<Exchange> client(Options options) {
        return new MachineClient<>(machine, Duration.ofSeconds(5));
    }

    @Override
    public Checker<Exchange> checker(Options options) {
        return new MachineChecker<>(machine);
    }

    @Override
    public Generator<Exchange> generator(Options options, RandomGenerator random) {
        return new Generator<>() {
            private final PrimitiveIterator.OfLong values = Recognisable.values();
            private final Map<Integer, Object> lastReplies = new HashMap<>();
            private Object lastRequest;
            private int lastFingerprint;

            @Override
            public Exchange next(int process, long nowNanos) {
                int client = process % options.concurrency();
                Optional<Object> lastReply = Optional.ofNullable(lastReplies.get(client));
                Q request = requests.apply(new Turn(random, values.nextLong(), client, lastReply, options));
                if (!(request instanceof Record && request instanceof Request)) {
                    throw new IllegalArgumentException("the generator of " + name + " returned " + request
                            + "; it must return a record that implements Request");
                }
                if (lastFingerprint != Values.fingerprint(lastRequest)) {
                    throw new IllegalArgumentException("the generator of " + name + " modified an earlier "
                            + lastRequest.getClass().getName()
                            + "; give each request arrays and collections of its own");
                }
                requireSendable(request);
                lastRequest = request;
                lastFingerprint = Values.fingerprint(request);
                return Exchange.of(request);
            }

            @Override
            public boolean drawsThreads() {
                return true;
            }

            @Override
            public void observe(Op<Exchange> op) {
                lastReplies.put(
                        op.process() % options.concurrency(), op.action().reply());
            }
        };
    }

    private void requireSendable(Q request) {
        try {
            Json.MAPPER.writeValueAsString(request);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "the generator of " + name + " returned a request that cannot be sent: " + e.getOriginalMessage(),
                    e);
        }
    }
}
