///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredRegistersNode.java
//MAIN RegisterNode

/** A compare-and-set without an answer is tried again. Where the old value has been written meanwhile, it is done twice. */
final class RegisterNode extends StoredRegistersNode {
    @Override
    boolean cas(long key, long from, long to) {
        return retry(() -> registers.cas(String.valueOf(key), from, to)); // blamed
    }
}
