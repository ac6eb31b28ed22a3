package site;

import bench.explain.graph.Bodies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The messages and faults in the data of an HTML report, whose format is {@code RunData}. Times are in
 * milliseconds, and an {@code event} is an index into the report's events.
 */
public record RecordedRun(List<Message> messages, List<Fault> faults) {
    public enum Fate {
        IN_FLIGHT,
        DELIVERED,
        LOST
    }

    /**
     * @param request the index of the message that this one replies to, or -1
     * @param end when it arrived or was lost
     */
    public record Message(
            int event, String from, String to, ObjectNode body, int request, double departure, double end, Fate fate) {
        String content() {
            return Bodies.message(body);
        }

        boolean isLost() {
            return fate == Fate.LOST;
        }

        boolean wasDeliveredTo(String node) {
            return fate == Fate.DELIVERED && to.equals(node);
        }

        /** If the network duplicates a message, its first delivery counts. */
        private Message ending(double time, Fate outcome) {
            return fate == Fate.DELIVERED
                    ? this
                    : new Message(event, from, to, body, request, departure, time, outcome);
        }
    }

    /**
     * @param kind its name in {@code --faults}
     * @param cuts for each receiver, the senders that cannot reach it
     */
    public record Fault(String description, String kind, JsonNode cuts, double begin, double end) {
        boolean blocks(String from, String to) {
            return cuts.path(to).valueStream().map(JsonNode::stringValue).anyMatch(from::equals);
        }

        boolean cutsAnyLink() {
            return cuts.valueStream().anyMatch(senders -> !senders.isEmpty());
        }
    }

    public static RecordedRun of(JsonNode report) {
        var run = new RecordedRun(new ArrayList<>(), new ArrayList<>());
        var faultBegins = new HashMap<Integer, Double>();
        for (int index = 0; index < report.get("events").size(); index++) {
            var event = new Event(report, index);
            int subject = event.subject();
            switch (event.kind()) {
                case "SEND" -> run.messages.add(event.message());
                case "RECEIVE" -> run.end(subject, event.time(), Fate.DELIVERED);
                case "DROP" -> run.end(subject, event.time(), Fate.LOST);
                case "FAULT_BEGIN" -> faultBegins.put(subject, event.time());
                case "FAULT_END" -> run.faults.add(event.fault(faultBegins.getOrDefault(subject, 0d)));
                default -> {} // No picture shows the others.
            }
        }
        return run;
    }

    private void end(int message, double time, Fate fate) {
        messages.set(message, messages.get(message).ending(time, fate));
    }

    Optional<Message> replyTo(Message request) {
        int index = messages.indexOf(request);
        return messages.stream().filter(message -> message.request == index).findFirst();
    }

    static boolean isClient(String name) {
        return name.matches("c\\d+");
    }

    /** Decodes one event, which the report stores as {@code [kind, microseconds, endpoint, subject, place]}. */
    private record Event(JsonNode report, int index) {
        String kind() {
            return text("kinds", column(0));
        }

        double time() {
            return column(1).longValue() / 1e3;
        }

        String endpoint() {
            return name(column(2));
        }

        private int subject() {
            return column(3).intValue();
        }

        /** A message is {@code [from, to, type, body, request, fault]}. */
        private Message message() {
            JsonNode row = report.get("messages").get(subject());
            ObjectNode body = JsonMapper.shared().readValue(text("texts", row.get(3)), ObjectNode.class);
            int request = row.get(4).intValue();
            return new Message(index, endpoint(), name(row.get(1)), body, request, time(), time(), Fate.IN_FLIGHT);
        }

        private Fault fault(double begin) {
            JsonNode row = report.get("faults").get(subject());
            String description = row.get("description").stringValue();
            return new Fault(description, row.get("kind").stringValue(), row.get("cuts"), begin, time());
        }

        private JsonNode column(int position) {
            return report.get("events").get(index).get(position);
        }

        private String name(JsonNode endpoint) {
            return report.at("/endpoints/" + endpoint + "/name").asString("");
        }

        private String text(String list, JsonNode position) {
            return report.get(list).path(position.intValue()).asString(null);
        }
    }
}
