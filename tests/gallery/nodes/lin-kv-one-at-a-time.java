///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredRegistersNode.java
//MAIN RegisterNode

// run: -w lin-kv --node-count 1 --concurrency 10n --rate 1000 --time-limit 10 --latency 10
// caught for: false error
// told: was rejected because the key has a different value
// seeds: 5
// look-alike: tests/gallery/nodes/lin-kv-proxy.java

/**
 * One compare-and-set at a time: who comes meanwhile is refused as if the value were another. It would have to be told to come
 * again, which is error 11.
 */
final class RegisterNode extends StoredRegistersNode {
    private boolean isBusy;

    @Override
    boolean cas(long key, long from, long to) {
        if (isBusy) return false;
        isBusy = true; // blamed
        try {
            return super.cas(key, from, to);
        } finally {
            isBusy = false;
        }
    }
}
