package puzzles;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** What the puzzles of stage 5 have in common. They use one log, k1. */
final class Logs {
    static final String GOAL = "Make the consumer skip a message.";
    static final List<String> SKIPS = List.of("poll-skip");
    static final String LEGEND = "Each entry of a log is [offset, message].";
    static final String SUBSCRIBE = "assign [\"k1\"]";
    static final String POLL = "poll [[\"poll\"]]";

    private Logs() {}

    /** Adds a consumer at n0, and returns the action in which it subscribes. After that it has one poll. */
    static Action consumer(Setup setup) {
        setup.hide("assign", "key", "commits", "id");
        return setup.client("Consumer", "n0", SUBSCRIBE, POLL);
    }

    static String send(int message) {
        return "send [[\"send\", \"k1\", " + message + "]]";
    }

    static String tellSkip(Outcome outcome) {
        JsonNode page = outcome.successes("poll").getFirst().reply().at("/msgs/k1");
        List<Long> polled =
                page.valueStream().map(entry -> entry.get(0).asLong()).toList();
        for (Outcome.Success send : outcome.successes("send")) {
            long offset = send.reply().get("offset").asLong();
            if (offset < polled.getLast() && !polled.contains(offset)) {
                return "You made the consumer skip the message "
                        + send.exchange().word(2) + " at offset " + offset + ": it has polled up to offset "
                        + polled.getLast() + ", and never looks back.";
            }
        }
        throw new IllegalStateException("the poll has skipped no acknowledged message");
    }
}
