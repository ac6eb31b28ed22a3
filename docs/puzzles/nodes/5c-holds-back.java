//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES WatermarkNode.java
//MAIN HoldingBackNode

import java.time.Duration;

/** Holds each message back for five sync intervals. The network can delay a sync for longer. */
final class HoldingBackNode extends WatermarkNode {
    private static final Duration HALF_A_SECOND = Duration.ofMillis(500);

    private long released;

    @Override
    void store(Append append) {
        super.store(append);
        after(HALF_A_SECOND, () -> released = Math.max(released, append.offset()));
    }

    @Override
    long watermark() {
        return released + 1;
    }

    void main() {
        serve();
    }
}
