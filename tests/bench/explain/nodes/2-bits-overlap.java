//SOURCES ../../../../shared/node/*.java
//MAIN Stage2

import node.Node;
import node.Request;

/** The index of n2 needs two bits, so it runs into the timestamp. */
final class Stage2 extends Node {
    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(String id) {}

    private static final int SEQUENCE_BITS = 12;
    private static final int NODE_BITS = 1;

    private long lastMillis;
    private long sequence;

    Stage2() {
        on(Generate.class, request -> new GenerateOk(Long.toString(next())));
    }

    private long next() {
        long millis = now().toEpochMilli();
        if (millis > lastMillis) {
            lastMillis = millis;
            sequence = 0;
        } else if (++sequence == 1 << SEQUENCE_BITS) {
            lastMillis++;
            sequence = 0;
        }
        long node = nodes().indexOf(id());
        return lastMillis << (NODE_BITS + SEQUENCE_BITS) | node << SEQUENCE_BITS | sequence;
    }

    void main() {
        serve();
    }
}
