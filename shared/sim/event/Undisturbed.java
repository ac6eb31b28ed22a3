package sim.event;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import sim.fault.Act;

/**
 * Operations that asked a node and had no fault in their way: none lasted while they did, and nothing happened to any message
 * that was sent for them. Where others fail they may be right to.
 */
public final class Undisturbed {
    private final Map<String, Integer> open = new HashMap<>(); // operations, by client
    private final Map<Integer, Integer> byTask = new HashMap<>(); // what it works for
    private final Map<Integer, Integer> byMessage = new HashMap<>();
    private final Set<Act> lasting = new HashSet<>();
    private final Set<Integer> disturbed = new HashSet<>();
    private final Set<Integer> all = new HashSet<>();

    private Undisturbed() {}

    /** The index of each one's invocation. */
    public static Set<Integer> in(Iterable<Event> events) {
        var reading = new Undisturbed();
        events.forEach(reading::read);
        reading.all.removeAll(reading.disturbed);
        return reading.all;
    }

    private void read(Event event) {
        switch (event) {
            case Event.Invoked(long time, int op, String client, String server) -> {
                open.put(client, op);
                if (!lasting.isEmpty()) disturbed.add(op);
            }
            case Event.Completed(long time, int op, String client) -> open.remove(client);
            case Event.Sent sent -> {
                var ofClient = open.get(sent.content().src());
                if (ofClient != null) all.add(ofClient);
                byMessage.put(
                        sent.message(),
                        ofClient != null
                                ? ofClient
                                : sent.task().map(byTask::get).orElse(null));
            }
            case Event.Received(long time, int message, var content, int task, String node) ->
                byTask.put(task, byMessage.get(message));
            case Event.Woke(long time, int task, String node, var setBy) ->
                byTask.put(task, setBy.map(byTask::get).orElse(null));
            case Event.Lost(long time, int message, Act act) -> disturbed.add(byMessage.get(message));
            case Event.Befell(long time, int message, Act act) -> disturbed.add(byMessage.get(message));
            case Event.Began(long time, Act act) -> {
                lasting.add(act);
                disturbed.addAll(open.values());
            }
            case Event.Over(long time, Act act) -> lasting.remove(act);
            default -> {}
        }
    }
}
