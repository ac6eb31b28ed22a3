package bench.explain;

import java.util.concurrent.atomic.AtomicLong;
import sim.event.Event;
import sim.event.Trace;

/** Reduces the trace of a simulated run to what the judge would see if the nodes were processes. */
final class Wire {
    private Wire() {}

    static Trace of(Trace simulated) {
        Trace wire = Trace.fromWire(Long.MAX_VALUE);
        var now = new AtomicLong();
        wire.keepTimeBy(now::get);
        for (Event event : simulated.events()) {
            now.set(event.timeNanos());
            switch (event) {
                case Event.Invoked invoked -> wire.invoked(invoked.op(), invoked.client(), invoked.server());
                case Event.Completed completed -> wire.completed(completed.op(), completed.client());
                case Event.Sent sent -> wire.sent(sent.message(), sent.content());
                case Event.Received received -> wire.delivered(received.message(), received.content(), received.node());
                case Event.Lost lost -> wire.lost(lost.message(), lost.act());
                case Event.Began began -> wire.began(began.act());
                case Event.Over over -> wire.over(over.act());
                default -> {}
            }
        }
        return wire;
    }
}
