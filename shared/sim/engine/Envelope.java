package sim.engine;

import java.util.Map;
import node.Json;
import node.Message;
import sim.runtime.NodeEnded;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A message on the network.
 *
 * @param message never changed: its sender keeps none of it, and of the records that receivers read from it nothing is its own
 * @param id its number in the run, from 0, which the network assigns
 */
public record Envelope(Message message, long id) {
    private static final long NOT_SENT = -1;

    /** Far more than any workload asks for. A few longer ones would fill the memory. */
    public static final int LONGEST_BYTES = 16_000_000;

    private static final int DEPTH_OF_BODY = 2; // inside the message's own braces

    /** A message that has not been sent yet. */
    public Envelope(Message message) {
        this(message, NOT_SENT);
    }

    /**
     * Makes of a message what it would be if it were written as JSON and read again. To do that with each message would be a
     * fifth of a simulated run.
     *
     * @throws tools.jackson.core.JacksonException where it cannot be written
     * @throws NodeEnded where it is longer than any message may be
     */
    public static Envelope seal(Message message) {
        return sealInPlace(
                new Message(message.src(), message.dest(), message.body().deepCopy()));
    }

    /** As {@link #seal}, but takes over the body, of which the sender must keep no array or object. */
    static Envelope sealInPlace(Message message) {
        new WireForm().of(message.body(), DEPTH_OF_BODY);
        return new Envelope(new Message(new String(message.src()), new String(message.dest()), message.body()));
    }

    /** Replaces the leaves of one message with those that a parser would give. */
    private static final class WireForm {
        private long leastBytes; // as JSON

        JsonNode of(JsonNode node, int depth) {
            leastBytes += node instanceof StringNode text ? text.stringValue().length() : 2; // a digit and a comma
            if (leastBytes > LONGEST_BYTES) {
                throw new NodeEnded("sent a message that is longer than " + LONGEST_BYTES + " bytes");
            }
            return node instanceof IntNode || node instanceof NullNode ? node : convert(node, depth);
        }

        private JsonNode convert(JsonNode node, int depth) {
            if (node instanceof StringNode text) {
                return StringNode.valueOf(new String(text.stringValue())); // so that == does not recognise it
            } else if (node instanceof ObjectNode object) {
                requireWritable(depth);
                for (Map.Entry<String, JsonNode> field : object.properties()) {
                    field.setValue(of(field.getValue(), depth + 1));
                }
            } else if (node instanceof ArrayNode array) {
                convertElements(array, depth);
            } else if (node instanceof LongNode number) {
                return number.canConvertToInt() ? IntNode.valueOf(number.intValue()) : number;
            } else if (!(node instanceof BooleanNode)) {
                return Json.MAPPER.readTree(Json.MAPPER.writeValueAsBytes(node)); // 1.5 is read as a BigDecimal
            }
            return node;
        }

        private void convertElements(ArrayNode array, int depth) {
            requireWritable(depth);
            for (int i = 0; i < array.size(); i++) {
                JsonNode element = array.get(i);
                JsonNode converted = of(element, depth + 1);
                if (converted != element) {
                    array.set(i, converted);
                }
            }
        }
    }

    private static void requireWritable(int depth) {
        Json.MAPPER.tokenStreamFactory().streamWriteConstraints().validateNestingDepth(depth);
    }

    /** Returns the line that a process receives, without its line ending. It has Maelstrom's four fields. */
    public byte[] toLine() {
        ObjectNode line =
                Json.MAPPER.createObjectNode().put("id", id).put("src", src()).put("dest", dest());
        return Json.MAPPER.writeValueAsBytes(line.set("body", message.body()));
    }

    public String src() {
        return message.src();
    }

    public String dest() {
        return message.dest();
    }

    /** Whether a client sent it or is to get it. Such messages know no latency and no partition, and are no server's. */
    public boolean involvesClient() {
        return isClient(src()) || isClient(dest());
    }

    public static boolean isClient(String id) {
        return !id.isEmpty() && id.charAt(0) == 'c';
    }
}
