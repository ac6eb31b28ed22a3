package node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Waits for several requests at once. Three calls of {@link Node#rpc} in a loop take three round trips; here they take
 * one:
 *
 * <pre>{@code
 * List<ReadOk> replies = Parallel.map(this, peers(), peer -> rpc(peer, new Read()));
 * }</pre>
 *
 * <p>The tasks are concurrent in the same way as handlers: only one runs at a time, and they take turns when one
 * awaits.
 */
public final class Parallel {
    private Parallel() {}

    /**
     * Starts {@code task} for every item and awaits the results.
     *
     * @return the results, in the order of {@code items}
     * @throws RuntimeException the exception of the first item whose task failed; the remaining tasks are not cancelled
     */
    public static <T, R> List<R> map(Node node, Collection<T> items, Function<? super T, ? extends R> task) {
        var promises = new ArrayList<Loop.Await<R>>();
        for (T item : items) {
            Loop.Await<R> promise = node.promise();
            promises.add(promise);
            node.go(() -> {
                try {
                    promise.complete(task.apply(item));
                } catch (RuntimeException e) {
                    promise.fail(e);
                } catch (StackOverflowError | AssertionError | LinkageError e) {
                    promise.fail(new IllegalStateException("the task for " + item + " failed", e));
                    if (e instanceof AssertionError) {
                        throw e; // so that the simulator fails the run, even if the caller catches the exception
                    }
                }
            });
        }
        return promises.stream().map(Loop.Await::get).toList();
    }

    /** Like {@link #map}, for a task that has no result. */
    public static <T> void forEach(Node node, Collection<T> items, Consumer<? super T> task) {
        map(node, items, item -> {
            task.accept(item);
            return null;
        });
    }
}
