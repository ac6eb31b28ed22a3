///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/PrimaryStoreNode.java
//MAIN StoreNode

// run: -w kv --node-count 3 --concurrency 2n --rate 50 --time-limit 10 --faults loss
// caught for: nonlinearizable
// seeds: 20
// look-alike: tests/gallery/nodes/kv-primary.java

/** Retries an append. If only the reply was lost, the leader applies it twice. */
final class StoreNode extends PrimaryStoreNode {
    @Override
    AppendOk forward(Append append) {
        return retry(() -> rpc(leader(), append));
    }
}
