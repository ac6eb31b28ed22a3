package node;

import java.time.Duration;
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
 *
 * <p>The caller gets at most one exception. Any other one is reported like an exception in a handler, unless it is an
 * {@link RpcError}: several peers often fail at once, and that is no bug.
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
        if (node.context().isOutsideLoop()) {
            return node.context().onLoop(() -> map(node, items, task));
        }
        var bugs = new UnseenBugs(node);
        var promises = new ArrayList<Loop.Await<R>>();
        for (T item : items) {
            Loop.Await<R> promise = node.promise();
            promises.add(promise);
            node.go(() -> {
                try {
                    promise.complete(task.apply(item));
                } catch (RpcError e) {
                    promise.fail(e);
                } catch (AssertionError e) {
                    promise.fail(failureOf(item, e));
                    throw e; // so that the simulator fails the run, even if the caller catches the exception
                } catch (Exception | StackOverflowError | LinkageError e) {
                    RuntimeException bug = e instanceof RuntimeException unchecked ? unchecked : failureOf(item, e);
                    bugs.add(bug);
                    promise.fail(bug);
                }
            });
        }
        try {
            return promises.stream().map(Loop.Await::get).toList();
        } catch (RuntimeException e) {
            bugs.callerGets(e);
            throw e;
        }
    }

    private static IllegalStateException failureOf(Object item, Throwable cause) {
        return new IllegalStateException("the task for " + item + " failed", cause);
    }

    /** Like {@link #map}, for a task that has no result. */
    public static <T> void forEach(Node node, Collection<T> items, Consumer<? super T> task) {
        map(node, items, item -> {
            task.accept(item);
            return null;
        });
    }

    /** Holds the tasks' exceptions while the caller may still get one of them, and reports the others. */
    private static final class UnseenBugs {
        /** The caller may wait for ever, for a task that depends on the failed one. */
        private static final Duration MAX_HOLD = Duration.ofSeconds(5);

        private final Node node;
        private final List<RuntimeException> held = new ArrayList<>();
        private boolean isCallerWaiting = true;

        UnseenBugs(Node node) {
            this.node = node;
        }

        void add(RuntimeException bug) {
            held.add(bug);
            if (isCallerWaiting) {
                node.after(MAX_HOLD, this::report);
            } else {
                report();
            }
        }

        void callerGets(RuntimeException exception) {
            isCallerWaiting = false;
            held.remove(exception);
            report();
        }

        /** The node reports any exception that ends one of its tasks. */
        private void report() {
            for (RuntimeException bug : held) {
                node.go(() -> {
                    throw bug;
                });
            }
            held.clear();
        }
    }
}
