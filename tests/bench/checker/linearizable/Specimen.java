package bench.checker.linearizable;

import bench.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import junit.RecordedHistory;

/**
 * A state machine with a generator of its histories.
 *
 * @param replies lists at least the legal replies in a state
 */
record Specimen<S, Q>(
        String name, StateMachine<S, Q> machine, Function<Random, Q> requests, Function<S, List<?>> replies) {
    /** Adds a value to a collection, or takes the lock for that owner. */
    record Add(int value) {}

    record Remove(int value) {}

    record Take() {}

    static class FifoQueue implements StateMachine<List<Integer>, Record> {
        @Override
        public List<Integer> initial() {
            return List.of();
        }

        @Override
        public Step<List<Integer>> step(List<Integer> queue, Record request) {
            if (request instanceof Add(int value)) {
                return Step.of(Stream.concat(queue.stream(), Stream.of(value)).toList(), true);
            }
            return queue.isEmpty() ? Step.of(queue, false) : Step.of(queue.subList(1, queue.size()), queue.getFirst());
        }
    }

    static final class HintedQueue extends FifoQueue {
        @Override
        public boolean canIgnore(Record request, List<Object> replies) {
            return request instanceof Add(int value) && !replies.contains(value);
        }
    }

    /** A set as a bit mask, from which a take removes any element. */
    private record SmallSet() implements StateMachine<Integer, Record> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Step<Integer> step(Integer set, Record request) {
            return switch (request) {
                case Add(int bit) -> Step.of(set | bit, (set & bit) == 0);
                case Remove(int bit) -> Step.of(set & ~bit, (set & bit) != 0);
                default -> set == 3 ? Step.of(1, 2).or(2, 1) : Step.of(0, set);
            };
        }
    }

    /** The state is the holder, or 0. A lease may expire as soon as it is granted, so one reply has two states. */
    private record Lock(boolean expires) implements StateMachine<Integer, Record> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Step<Integer> step(Integer holder, Record request) {
            return switch (request) {
                case Add(int owner) when holder == 0 -> Step.of(owner, true).or(expires ? 0 : owner, true);
                case Remove(int owner) when holder == owner -> Step.of(0, true);
                case Take _ -> Step.of(holder, holder);
                default -> Step.of(holder, false);
            };
        }
    }

    static List<Specimen<?, ?>> small() {
        List<?> replies = List.of(true, false, 0, 1, 2);
        Function<Random, Record> requests =
                oneOf(List.of(new Add(1), new Add(2), new Remove(1), new Remove(2), new Take()));
        return List.of(
                queue(new FifoQueue(), 3),
                queue(new HintedQueue(), 3),
                new Specimen<>("set", new SmallSet(), requests, _ -> replies),
                new Specimen<>("lock", new Lock(false), requests, _ -> replies),
                new Specimen<>("lease", new Lock(true), requests, _ -> replies),
                store(oneOf(List.of("", "a", "?", "a?"))));
    }

    static Specimen<List<Integer>, Record> queue(FifoQueue machine, int values) {
        return new Specimen<>(
                machine.getClass().getSimpleName(),
                machine,
                random -> random.nextInt(5) < 2 ? new Add(random.nextInt(values)) : new Take(),
                queue -> List.of(true, queue.isEmpty() ? false : queue.getFirst()));
    }

    static Specimen<String, KvStore.Command> store(Function<Random, String> values) {
        Function<Random, KvStore.Command> requests = random -> switch (random.nextInt(6)) {
            case 0 -> new KvStore.Put("k", values.apply(random));
            case 1, 2 -> new KvStore.Append("k", values.apply(random));
            default -> new KvStore.Get("k");
        };
        return new Specimen<>(
                "store",
                new KvStore(),
                requests,
                value -> List.of(new KvStore.GetOk(value), new KvStore.PutOk(), new KvStore.AppendOk()));
    }

    private static <T> Function<Random, T> oneOf(List<T> choices) {
        return random -> choices.get(random.nextInt(choices.size()));
    }

    /**
     * Runs the machine, and gives each operation a random interval around its instant.
     *
     * @param overlap about how many operations are in progress at once
     * @param timeouts the share of unknown outcomes, half of which have no effect
     * @param rollbacks how often the state goes back to an earlier one, which may be a violation
     */
    History<Exchange> history(Random random, int length, int overlap, double timeouts, double rollbacks) {
        var history = new RecordedHistory<Q>();
        List<S> states = new ArrayList<>(List.of(machine.initial()));
        for (int instant = 0; instant < length; instant++) {
            S state = random.nextDouble() < rollbacks ? oneOf(states).apply(random) : states.getLast();
            Q request = requests.apply(random);
            Step<S> step = machine.step(state, request);
            List<?> legal = replies.apply(state).stream()
                    .filter(each -> !step.statesAfter(each).isEmpty())
                    .toList();
            Object reply = oneOf(legal).apply(random);
            S next = oneOf(step.statesAfter(reply)).apply(random);
            long start = instant - random.nextInt(overlap);
            if (random.nextDouble() < timeouts) {
                history.addUnknown("c", request, start);
                states.add(random.nextBoolean() ? next : state);
            } else {
                history.add("c", request, reply, start, instant + random.nextInt(overlap));
                states.add(next);
            }
        }
        return history.history();
    }

    @Override
    public String toString() {
        return name;
    }
}
