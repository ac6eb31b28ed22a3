//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES 4-plain-read.java
//MAIN WriteFirstNode

/** Writes before each read, but always the same value. The store can place a write that changes nothing in the past. */
final class WriteFirstNode extends PlainReadNode {
    @Override
    ReadOk read() {
        store.write("scratch", 1L);
        long value = store.read("counter").orElse(0L);
        return new ReadOk(value);
    }

    @Override
    void main() {
        serve();
    }
}
