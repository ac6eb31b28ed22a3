package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import node.Loop;
import org.junit.jupiter.api.Test;
import sim.engine.VirtualTime;

/** Tasks, awaits, and the end of both. */
class LoopTest {
    private static final Object OWNER = "owner";

    private final VirtualTime loop = new VirtualTime(new SplittableRandom(1));
    private final List<String> events = new ArrayList<>();
    private final Set<Thread> threads = new HashSet<>();
    private final Loop.Await<String> answer = await();

    private void at(long nanos, Runnable task) {
        loop.after(nanos, task);
    }

    private <T> Loop.Await<T> await() {
        return loop.await(OWNER);
    }

    private void pause(long nanos) {
        Loop.Await<Void> pause = await();
        loop.after(nanos, () -> pause.complete(null));
        pause.get();
    }

    private void waitForEver() {
        threads.add(Thread.currentThread());
        try {
            await().get();
            events.add("went on");
        } finally {
            events.add("unwound");
        }
    }

    // ---- awaiting ----

    @Test
    void anAwaitGivesWhatItIsCompletedWith() throws InterruptedException {
        at(1, () -> events.add("got " + answer.get() + " at " + loop.nanoTime()));
        at(2, () -> events.add("between"));
        at(3, () -> answer.complete("x"));
        loop.run();
        assertEquals(List.of("between", "got x at 3"), events);
    }

    @Test
    void whatIsThereAlreadyIsNotWaitedFor() throws InterruptedException {
        at(1, () -> {
            answer.complete("x");
            events.add(answer.get());
            events.add(answer.get());
        });
        loop.run();
        assertEquals(List.of("x", "x"), events);
    }

    @Test
    void aSecondTaskCannotAwaitTheSame() throws InterruptedException {
        at(1, () -> events.add("got " + answer.get()));
        at(2, () -> assertThrows(IllegalStateException.class, answer::get));
        at(3, () -> answer.complete("x"));
        loop.run();
        assertEquals(List.of("got x"), events);
    }

    @Test
    void onlyTheFirstResultCounts() throws InterruptedException {
        at(1, () -> events.add(answer.get()));
        at(2, () -> {
            answer.complete("first");
            answer.complete("second");
            answer.fail(new IllegalStateException());
        });
        loop.run();
        assertEquals(List.of("first"), events);
    }

    @Test
    void anAwaitThrowsWhatItFailsWith() throws InterruptedException {
        var problem = new IllegalStateException("no");
        at(1, () -> assertSame(problem, assertThrows(IllegalStateException.class, answer::get)));
        at(2, () -> answer.fail(problem));
        loop.run();
        assertEquals(2, loop.nanoTime());
    }

    @Test
    void whoseResultComesFirstGoesOnFirst() throws InterruptedException {
        var answers = new ArrayList<Loop.Await<Void>>();
        for (int i = 0; i < 5; i++) {
            Loop.Await<Void> answer = await();
            int number = i;
            answers.add(answer);
            at(i, () -> {
                answer.get();
                events.add("" + number);
            });
        }
        at(10, () -> {
            for (int i : new int[] {3, 1, 4, 0, 2}) answers.get(i).complete(null);
            events.add("completed");
        });
        at(11, () -> events.add("next task"));
        loop.run();
        assertEquals(List.of("completed", "3", "1", "4", "0", "2", "next task"), events);
    }

    @Test
    void oneTaskRunsAtATime() throws InterruptedException {
        var busy = new AtomicBoolean();
        var clashes = new AtomicInteger();
        var steps = new AtomicInteger();
        for (int i = 0; i < 200; i++) {
            at(i % 7, () -> {
                for (int step = 0; step < 5; step++) {
                    if (!busy.compareAndSet(false, true)) clashes.incrementAndGet();
                    steps.incrementAndGet();
                    busy.set(false);
                    pause(3);
                }
            });
        }
        loop.run();
        assertEquals(1000, steps.get());
        assertEquals(0, clashes.get());
    }

    /** A task that never awaits costs no thread of its own. */
    @Test
    void tasksThatDoNotAwaitShareAThread() throws InterruptedException {
        for (int i = 0; i < 1000; i++) at(i, () -> threads.add(Thread.currentThread()));
        loop.run();
        assertEquals(1, threads.size());
    }

    @Test
    void threadsOfTasksThatHaveEndedAreUsedAgain() throws InterruptedException {
        for (int i = 0; i < 1000; i++) {
            at(10L * i, () -> {
                threads.add(Thread.currentThread());
                pause(5);
            });
        }
        loop.run();
        assertTrue(threads.size() <= 2, threads.size() + " threads");
    }

    @Test
    void turnsAreCountedWithEachTaskAndEachReturn() throws InterruptedException {
        Loop.Await<Void> answer = await();
        at(1, answer::get);
        at(2, () -> answer.complete(null));
        loop.run();
        assertEquals(3, loop.turns());
    }

    // ---- the end ----

    private static void assertEnd(Set<Thread> threads) throws InterruptedException {
        for (var thread : threads) assertTrue(thread.join(Duration.ofSeconds(10)), "a thread is left: " + thread);
    }

    @Test
    void theEndUnwindsEveryTaskThatWaitsAndLeavesNoThread() throws InterruptedException {
        for (int i = 0; i < 100; i++) {
            at(i, this::waitForEver);
        }
        loop.run();
        assertEquals(100, threads.size());
        assertEquals(100, events.size());
        assertEquals(Set.of("unwound"), new HashSet<>(events));
        assertEnd(threads);
    }

    /** As with locks that are given back in a finally: the other would run on, or its thread be gone already. */
    @Test
    void whatOneGivesAnotherWhileUnwindingComesTooLate() throws InterruptedException {
        var awaits = new ArrayList<Loop.Await<Void>>();
        for (int i = 0; i < 3; i++) {
            int self = i;
            at(i, () -> {
                Loop.Await<Void> turn = await();
                awaits.add(turn);
                try {
                    turn.get();
                    events.add("went on");
                } finally {
                    awaits.get((self + 1) % 3).complete(null);
                    awaits.get((self + 2) % 3).complete(null);
                    events.add("unwound");
                }
            });
        }
        loop.run();
        assertEquals(List.of("unwound", "unwound", "unwound"), events);
    }

    @Test
    void whoAwaitsAgainWhileUnwindingIsEndedAgain() throws InterruptedException {
        at(1, () -> {
            threads.add(Thread.currentThread());
            try {
                await().get();
            } finally {
                assertThrows(Loop.Stopped.class, () -> await().get());
                events.add("ended twice");
            }
        });
        loop.run();
        assertEquals(List.of("ended twice"), events);
        assertEnd(threads);
    }

    /** It would hold up the end, and look like a node that computes on and on. */
    @Test
    void whoAwaitsForEverWhileUnwindingIsLeftWhereItIs() throws InterruptedException {
        at(1, () -> {
            while (true) {
                try {
                    await().get();
                } catch (Loop.Stopped e) {
                    events.add("caught");
                }
            }
        });
        at(2, this::waitForEver);
        loop.run();
        assertEquals("unwound", events.getLast());
        assertTrue(events.size() > 1);
    }

    @Test
    void threadsOfManyTasksThatHaveAwaitedEnd() throws InterruptedException {
        for (int i = 0; i < 1000; i++) {
            at(i, () -> {
                threads.add(Thread.currentThread());
                pause(2000);
            });
        }
        at(10_000, () -> {
            long began = System.nanoTime(); // they end soon, but not in this very moment
            while (threads.stream().filter(Thread::isAlive).count() > 100)
                if (System.nanoTime() - began < 10_000_000_000L) Thread.yield();
                else throw new AssertionError("they live on");
        });
        loop.run();
        assertEquals(1000, threads.size());
    }

    @Test
    void aLoopThatIsAbandonedEndsWithoutItsTask() throws InterruptedException {
        var problem = new Error("it does not come back");
        var isReleased = new CountDownLatch(1);
        var stuck = new AtomicReference<Thread>();
        at(1, () -> {
            stuck.set(Thread.currentThread());
            Thread.startVirtualThread(() -> loop.abandon(problem));
            while (isReleased.getCount() > 0) LockSupport.park();
            events.add("came back");
        });
        at(2, () -> events.add("went on"));
        assertSame(problem, assertThrows(Error.class, loop::run));
        isReleased.countDown();
        LockSupport.unpark(stuck.get());
        assertEnd(Set.of(stuck.get()));
        assertEquals(List.of("came back"), events);
    }

    @Test
    void closeLeavesWhatIsToCome() throws InterruptedException {
        at(1, () -> events.add("one"));
        at(2, loop::close);
        at(3, () -> events.add("three"));
        loop.run();
        assertEquals(List.of("one"), events);
    }

    @Test
    void whatATaskThrowsEndsTheLoopAndIsToldToWhoRunsIt() throws InterruptedException {
        at(1, this::waitForEver);
        at(2, () -> {
            threads.add(Thread.currentThread());
            throw new IllegalStateException("defect");
        });
        at(3, () -> events.add("after the defect"));
        assertEquals(
                "defect", assertThrows(IllegalStateException.class, loop::run).getMessage());
        assertEquals(List.of("unwound"), events);
        assertEnd(threads);
    }

    @Test
    void stopEndsWhatOneOwnerAwaitsAndNothingElse() throws InterruptedException {
        Loop.Await<Void> mine = loop.await("mine");
        Loop.Await<Void> yours = loop.await("yours");
        at(1, () -> {
            try {
                mine.get();
            } catch (Loop.Stopped e) {
                events.add("mine stopped");
            }
        });
        at(2, () -> {
            yours.get();
            events.add("yours went on");
        });
        at(3, () -> loop.stop("mine"));
        at(4, () -> yours.complete(null));
        loop.run();
        assertEquals(List.of("mine stopped", "yours went on"), events);
    }

    @Test
    void anInterruptedTaskDoesNotEndTheLoop() throws InterruptedException {
        at(1, () -> Thread.currentThread().interrupt());
        at(2, () -> events.add("interrupted: " + Thread.currentThread().isInterrupted()));
        loop.run();
        assertEquals(List.of("interrupted: false"), events);
    }

    @Test
    void anEmptyLoopEndsAtOnce() throws InterruptedException {
        loop.run();
        assertEquals(0, loop.turns());
    }
}
