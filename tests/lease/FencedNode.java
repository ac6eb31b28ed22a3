package lease;

import node.RpcError;

/** The storage uses the lease's number as a fencing token. */
final class FencedNode extends LeaseNode {
    private long newestToken;

    // tag::fence[]
    @Override
    void admit(long token) {
        if (token < newestToken) {
            throw new RpcError(RpcError.ABORT, "the lease has expired");
        }
        newestToken = token;
    }
    // end::fence[]
}
