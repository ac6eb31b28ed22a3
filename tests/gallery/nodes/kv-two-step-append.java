///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/PrimaryStoreNode.java
//MAIN StoreNode

// run: -w kv --node-count 3 --concurrency 2n --rate 50 --time-limit 10 --latency 10
// caught for: nonlinearizable
// seeds: 20
// look-alike: tests/gallery/nodes/kv-primary.java

/** An append is a get and a put, which overwrites any write that came in between. */
final class StoreNode extends PrimaryStoreNode {
    @Override
    AppendOk forward(Append append) {
        String before = rpc(leader(), new Get(append.key())).value();
        rpc(leader(), new Put(append.key(), before + append.value()));
        return new AppendOk();
    }
}
