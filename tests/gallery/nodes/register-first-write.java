///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnRegistersNode.java
//SOURCES messages/RegisterMessages.java
//MAIN RegisterNode

/** What was written first stays for ever. */
final class RegisterNode extends OwnRegistersNode {
    @Override
    void write(long key, long value) {
        registers.putIfAbsent(key, value);
    }

    void main() {
        serve();
    }
}
