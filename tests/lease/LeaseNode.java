package lease;

import java.time.Duration;
import java.util.Optional;
import node.Node;
import node.Notice;
import node.Request;

/**
 * A counter under a lock whose lease expires, an example of docs/testing.adoc. The first node hosts the lock service
 * and the storage, which share no state. Every node serves clients.
 */
class LeaseNode extends Node {
    private static final Duration LEASE = Duration.ofMillis(200);

    // tag::requests[]
    sealed interface Command {}

    record Increment() implements Command, Request<IncrementOk> {}

    record IncrementOk(boolean done) {}

    record Read() implements Command, Request<ReadOk> {}

    record ReadOk(long value) {}

    // end::requests[]

    record Acquire() implements Request<AcquireOk> {}

    /** @param token the lease's number, or empty if the lock is taken */
    record AcquireOk(Optional<Long> token) {}

    record Release(long token) implements Notice {}

    record Load(long token) implements Request<LoadOk> {}

    record LoadOk(long value) {}

    record Store(long token, long value) implements Request<StoreOk> {}

    record StoreOk() {}

    private long lastToken;
    private boolean isLocked;
    private long stored;

    LeaseNode() {
        on(Increment.class, _ -> increment());
        on(Read.class, read -> id().equals(host()) ? new ReadOk(stored) : rpc(host(), read));
        on(Acquire.class, _ -> acquire());
        on(Release.class, this::release);
        on(Load.class, this::load);
        on(Store.class, this::store);
    }

    // tag::increment[]
    private IncrementOk increment() {
        Optional<Long> lease = rpc(host(), new Acquire()).token();
        lease.ifPresent(token -> {
            long value = rpc(host(), new Load(token)).value();
            rpc(host(), new Store(token, value + 1));
            send(host(), new Release(token));
        });
        return new IncrementOk(lease.isPresent());
    }
    // end::increment[]

    private AcquireOk acquire() {
        if (isLocked) {
            return new AcquireOk(Optional.empty());
        }
        isLocked = true;
        lastToken++;
        var expiry = new Release(lastToken);
        after(LEASE, () -> release(expiry));
        return new AcquireOk(Optional.of(lastToken));
    }

    private void release(Release release) {
        if (release.token() == lastToken) {
            isLocked = false;
        }
    }

    private LoadOk load(Load request) {
        admit(request.token());
        return new LoadOk(stored);
    }

    private StoreOk store(Store request) {
        admit(request.token());
        stored = request.value();
        return new StoreOk();
    }

    /** Called before each load and store. This storage trusts that the sender still holds the lock. */
    void admit(long token) {}

    private String host() {
        return nodes().getFirst();
    }
}
