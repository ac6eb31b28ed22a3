package explain;

import bench.trace.Event;
import bench.trace.Trace;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Reduces the trace of a simulated run to what the judge would see if the nodes were processes. */
final class Wire {
    private Wire() {}

    static Trace of(Trace simulated) {
        Trace wire = Trace.fromWire(Long.MAX_VALUE);
        var now = new AtomicLong();
        wire.keepTimeBy(now::get);
        Map<Integer, Object> envelopes = new HashMap<>();
        for (Event event : simulated.events()) {
            now.set(event.timeNanos());
            switch (event) {
                case Event.Invoked invoked -> wire.invoked(invoked.op(), invoked.client(), invoked.server());
                case Event.Completed completed -> wire.completed(completed.op(), completed.client());
                case Event.Sent sent -> {
                    envelopes.put(sent.message(), sent);
                    wire.sent(sent, sent.content());
                }
                case Event.Received received -> wire.delivered(envelopes.get(received.message()), received.node());
                case Event.Lost lost -> wire.lost(envelopes.get(lost.message()), lost.act());
                case Event.Began began -> wire.began(began.act());
                case Event.Over over -> wire.over(over.act());
                default -> {}
            }
        }
        return wire;
    }
}
