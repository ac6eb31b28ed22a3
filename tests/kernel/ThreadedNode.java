package kernel;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import node.Condition;
import node.Disk;
import node.Loop;
import node.Mutex;
import node.Node;
import node.Notice;
import node.Parallel;
import node.Request;
import node.ResettableTimer;
import node.RpcError;

/** Makes the kernel call that a notice names on another thread, and sends n1 the result. */
final class ThreadedNode extends Node {
    static final int BURST = 1_000;

    record Call(String name) implements Notice {}

    record Result(String text) implements Notice {}

    record Ask() implements Request<AskOk> {}

    record AskOk(String text) {}

    private final Condition changed = new Condition(this);
    private final CompletableFuture<String> earlyPeers = new CompletableFuture<>();
    private volatile boolean isReady;

    private ThreadedNode() {
        on(Call.class, call -> {
            handle(call.name());
        });
        Thread early = Thread.ofPlatform().daemon().start(() -> earlyPeers.complete(String.join(" ", peers())));
        while (early.isAlive() && early.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait(); // so that the call comes before init
        }
    }

    private void handle(String name) {
        switch (name) {
            case "complete" -> {
                Loop.Await<String> promise = promise();
                CompletableFuture.runAsync(() -> promise.complete("completed"));
                report(promise.get());
            }
            case "early peers" -> report(earlyPeers.join());
            case "signal" -> {
                go(() -> CompletableFuture.runAsync(this::becomeReady));
                changed.await(() -> isReady);
                report("signalled");
            }
            case "burst", "deadlock" ->
                CompletableFuture.runAsync(() -> callAndCatch(name)).join();
            default -> CompletableFuture.runAsync(() -> callAndCatch(name));
        }
    }

    private void becomeReady() {
        isReady = true;
        changed.signalAll();
    }

    private void callAndCatch(String name) {
        try {
            call(name);
        } catch (RpcError e) {
            report("error " + e.code());
        } catch (IllegalStateException e) {
            report(e.getMessage());
        }
    }

    private void call(String name) {
        switch (name) {
            case "send" -> report("sent");
            case "burst" -> IntStream.rangeClosed(1, BURST).forEach(number -> report("number " + number));
            case "go" -> go(() -> report("ran"));
            case "after" -> after(Duration.ofMillis(1), () -> report("ran"));
            case "whenInitialised" -> whenInitialised(() -> report("ran"));
            case "timer" -> new ResettableTimer(this, () -> report("ran")).reset(Duration.ofMillis(1));
            case "rpc", "deadlock" -> report(ask("n1"));
            case "retry" -> report(retry(() -> ask("n1")));
            case "parallel" ->
                report(Parallel.map(this, List.of("n1"), this::ask).getFirst());
            case "disk" -> {
                var disk = new Disk(this);
                disk.append("log", new byte[3]);
                disk.sync();
                report(disk.size("log") + " bytes");
            }
            case "mutex" -> new Mutex(this).run(() -> report("ran"));
            case "condition" -> changed.await(() -> true);
            case "on" -> on(Ask.class, _ -> new AskOk("late"));
            default -> throw new IllegalArgumentException(name);
        }
    }

    private String ask(String peer) {
        return rpc(peer, new Ask(), Duration.ofMinutes(5)).text();
    }

    private void report(String text) {
        send("n1", new Result(text));
    }

    public static void main(String[] arguments) {
        new ThreadedNode().serve();
    }
}
