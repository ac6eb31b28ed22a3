package node;

import java.util.Arrays;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NumericNode;

/**
 * Jackson's writer, which builds a message's tree with the integer nodes that a parser would give. All messages share
 * the nodes of small integers, so a node that gossips a thousand values does not create a thousand objects each time.
 */
final class MessageWriter extends ObjectWriter {
    private static final JsonNodeFactory NODES = new SharedIntegers();

    MessageWriter(ObjectWriter plain) {
        super(plain, plain.getConfig().with(NODES));
    }

    private static final class SharedIntegers extends JsonNodeFactory {
        private static final long serialVersionUID = 1;
        private static final IntNode[] SMALL = new IntNode[4_096];

        static {
            Arrays.setAll(SMALL, IntNode::new);
        }

        @Override
        public NumericNode numberNode(int number) {
            return 0 <= number && number < SMALL.length ? SMALL[number] : IntNode.valueOf(number);
        }

        @Override
        public NumericNode numberNode(long number) {
            return number == (int) number ? numberNode((int) number) : LongNode.valueOf(number);
        }
    }
}
