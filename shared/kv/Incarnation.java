package kv;

import java.time.Duration;
import java.util.function.Supplier;
import node.Loop;
import node.Node;
import node.RpcError;

/** Which life of a node this is. A node that begins anew remembers nothing, so it has to ask the services. */
public final class Incarnation {
    private static final long FIRST_PAUSE_MILLIS = 250; // each is a tenth longer than the last
    private static final long LONGEST_PAUSE_MILLIS = 2_000;

    private Incarnation() {}

    /**
     * Leaves a mark under the node's id in lin-kv, and asks lin-tso where another life's is there. To be called once in a life.
     * It awaits, and asks until it is answered.
     *
     * @return 0 in the first life that gets as far; in any other, more than any node has been told before
     */
    public static long of(Node node) {
        var marks = new Kv<>(node, Kv.LIN, Long.class);
        long mark = node.random().nextLong(); // by which a second attempt knows what the first has left
        boolean isFirst = new Hedged<>(node, () -> marks.casOrCreate(node.id(), mark, mark)).firstAnswer();
        return isFirst ? 0 : new Hedged<>(node, new Tso(node)::next).firstAnswer() + 1;
    }

    /**
     * A question that is asked again while the last one is still open (a hedged request: Dean and Barroso, <i>The Tail at
     * Scale</i>, 2013). Until it has the answer a node serves nobody: to wait for a timeout would cost seconds a lost message.
     */
    private static final class Hedged<T> {
        private final Node node;
        private final Supplier<T> question;
        private final Loop.Await<T> answer;
        private boolean isAnswered;

        Hedged(Node node, Supplier<T> question) {
            this.node = node;
            this.question = question;
            this.answer = node.promise();
        }

        T firstAnswer() {
            node.go(() -> ask(FIRST_PAUSE_MILLIS));
            return answer.get();
        }

        private void ask(long pauseMillis) {
            if (isAnswered) return;
            long nextMillis = Math.min(pauseMillis + pauseMillis / 10, LONGEST_PAUSE_MILLIS);
            node.after(Duration.ofMillis(pauseMillis), () -> ask(nextMillis));
            try {
                answer.complete(question.get());
            } catch (RuntimeException e) {
                if (e instanceof RpcError error && error.isWorthAnotherTry()) return; // that one is under way
                answer.fail(e);
            }
            isAnswered = true;
        }
    }
}
