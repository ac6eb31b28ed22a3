package bench.story.facts;

import bench.history.Operation;
import bench.trace.Place;
import bench.world.faults.Act;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** What happened in a run, as a story sees it. Positions are places in the trace: what came first is less. */
public final class Facts {
    private Facts() {}

    /**
     * A message.
     *
     * @param task the sender's task; null for a client's
     * @param place the line that sent it; null where the kernel sent it for a handler
     */
    public record Letter(
            int position, long nanos, int number, String src, String dest, ObjectNode body, Task task, Place place) {
        /** How an error begins that a handler let through: another did not answer a request of its own, or refused it. */
        private static final Pattern LET_THROUGH =
                Pattern.compile("^(\\S+) (did not reply|replied with error \\d+|sent a malformed reply)\\b");

        /** What its sender calls it. */
        public String type() {
            return body.path("type").asString("");
        }

        public boolean isAnswer() {
            return body.hasNonNull("in_reply_to");
        }

        /** Whether the sender waits for an answer. */
        public boolean isRequest() {
            return !isAnswer() && body.hasNonNull("msg_id");
        }

        /** Whose silence or refusal the sender tells of, where it ended by that; nobody's where the error is its own. */
        public Optional<String> passesOnErrorOf() {
            var error = LET_THROUGH.matcher(body.path("text").asString(""));
            return Words.isError(body) && error.find() ? Optional.of(error.group(1)) : Optional.empty();
        }

        public boolean isBetweenServers() {
            return !isClient(src) && !isClient(dest);
        }

        /** Whether one node sent it to another. */
        public boolean isBetweenNodes() {
            return isNode(src) && isNode(dest);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Letter letter && letter.position == position;
        }

        @Override
        public int hashCode() {
            return position;
        }
    }

    /** A message came, and a task began; twice where it was doubled. */
    public record Arrival(int position, long nanos, Letter letter, Task task) {}

    /** A message did not come. */
    public record Loss(int position, long nanos, Letter letter, Act act) {}

    /**
     * What a node does because of one message or timer, with all its awaits.
     *
     * @param cause the message; null where a timer went off
     * @param setBy the task that set the timer; null where there is none
     */
    public record Task(int position, long nanos, int number, String node, Letter cause, Task setBy) {
        /** Whether it began because time had passed, and not at once as a part of another task. */
        public boolean isOfTime() {
            return cause == null && (setBy == null || setBy.nanos < nanos);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Task task && task.position == position;
        }

        @Override
        public int hashCode() {
            return position;
        }
    }

    /** A task ended by an exception of this class. */
    public record Thrown(int position, Task task, String name) {}

    /** A node's state changed: see {@link bench.trace.Event.Changed}. */
    public record Change(
            int position, long nanos, Task task, String node, String field, Object before, Object after, Place place) {
        /** Under what it stands in a map: {@code 9} in {@code logs[9]}; the field's name where it is none. */
        public String key() {
            return field.replaceFirst(".*\\[(.*)]$", "$1");
        }

        /** This and a later one of the same field, as one. */
        public Change then(Change later) {
            return new Change(position, nanos, task, node, field, before, later.after, later.place);
        }

        /** The same of one element of a list. */
        public Change at(int index, Object before, Object after) {
            return new Change(position, nanos, task, node, field + "[" + index + "]", before, after, place);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Change change && change.position == position;
        }

        @Override
        public int hashCode() {
            return position;
        }
    }

    /**
     * A task awaited something.
     *
     * @param place the line; null where it is none of the node's
     * @param endPosition where it went on; the end of the world where it did not
     */
    public record Await(int position, long nanos, Task task, Place place, int endPosition, long endNanos) {
        public boolean contains(int position) {
            return position > this.position && position < endPosition;
        }
    }

    /**
     * An operation of a client's.
     *
     * @param endPosition where it ended
     */
    public record Deed(
            int position, long nanos, Operation<?> operation, String client, String server, int endPosition) {
        public boolean isOk() {
            return operation.isOk();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Deed deed && deed.position == position;
        }

        @Override
        public int hashCode() {
            return position;
        }
    }

    public static boolean isClient(String id) {
        return id.startsWith("c");
    }

    public static boolean isNode(String id) {
        return id.matches("n\\d+");
    }
}
