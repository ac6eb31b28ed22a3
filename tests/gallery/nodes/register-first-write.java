///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnRegistersNode.java
//MAIN RegisterNode

/** What was written first stays for ever. */
final class RegisterNode extends OwnRegistersNode {
    @Override
    void write(long key, long value) {
        registers.putIfAbsent(key, value);
    }
}
