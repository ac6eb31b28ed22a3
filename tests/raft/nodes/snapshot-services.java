//SOURCES ../../../challenges/raft/ServiceNode.java
//MAIN UnitTester

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import node.FatalError;
import node.Node;
import node.Request;

/** Calls one of several services as a unit test would, and replies with the reason if that stops. */
final class UnitTester extends Node {
    record Try(String service, int calls) implements Request<TryOk> {}

    record TryOk(String failure, long restores) {}

    record Put(long number) implements Request<PutOk> {}

    record PutOk() {}

    record Count(long count) {}

    record Numbers(List<Long> numbers) {}

    record NumberSet(Set<Long> numbers) {}

    record Sorted(TreeSet<Long> numbers) {}

    record Untyped(Map<String, Object> values) {}

    record Accounts(List<Account> accounts) {}

    record Balance(BigDecimal balance) {}

    record TimeLeft(Duration left) {}

    public static final class Account {
        public long id;
        private long balance;
    }

    static final class Person {
        private final long id;
        private final List<Person> friends = new ArrayList<>();

        Person(long id) {
            this.id = id;
        }
    }

    /** Each method makes another service of it. */
    static final class Sample extends Service {
        private long count;
        private final AtomicLong atomic = new AtomicLong();
        private Set<Long> numbers = new HashSet<>();
        private Set<Long> queue = new LinkedHashSet<>();
        private Set<Long> sorted = new TreeSet<>();
        private Set<Long> descending = new TreeSet<>(Comparator.reverseOrder());
        private Map<String, Object> values = new HashMap<>();
        private List<Account> accounts = new ArrayList<>();
        private final Map<Long, Person> people = new TreeMap<>();
        private BigDecimal balance = BigDecimal.ONE;
        private Instant deadline = Instant.EPOCH;
        private Random random;
        private final Function<Long, Long> twice = number -> 2 * number;
        private transient long restores;

        Sample put(LongConsumer change) {
            on(Put.class, request -> {
                change.accept(request.number());
                return new PutOk();
            });
            return this;
        }

        <S extends Record> Sample keep(Class<S> type, Supplier<S> save, Consumer<S> restore) {
            keepInSnapshots(type, save, restore.andThen(_ -> restores++));
            return this;
        }

        Sample as(String name) {
            return switch (name) {
                case "no snapshot" -> put(_ -> count++);
                case "atomic without a snapshot" -> put(_ -> atomic.incrementAndGet());
                case "restore omits a field" -> put(_ -> count++).keep(Count.class, () -> new Count(count), _ -> {});
                case "restore keeps old state" ->
                    put(numbers::add).keep(Numbers.class, () -> listOf(numbers), s -> numbers.addAll(s.numbers()));
                case "field without a getter" ->
                    put(this::open).keep(Accounts.class, () -> new Accounts(accounts), s -> accounts = s.accounts());
                case "long in a map of objects" ->
                    put(number -> values.put("last", number))
                            .keep(Untyped.class, () -> new Untyped(values), saved -> values = saved.values());
                case "comparator" ->
                    put(number -> descending.add(number))
                            .keep(
                                    Sorted.class,
                                    () -> new Sorted((TreeSet<Long>) descending),
                                    saved -> descending = saved.numbers());
                case "sorted returns unsorted" ->
                    put(number -> sorted.add(number))
                            .keep(NumberSet.class, () -> new NumberSet(sorted), saved -> sorted = saved.numbers());
                case "queue in another order" ->
                    put(number -> queue.add(number))
                            .keep(Numbers.class, () -> listOf(new TreeSet<>(queue).reversed()), this::restoreQueue);
                case "queue returns sorted" ->
                    put(number -> queue.add(-number))
                            .keep(Sorted.class, () -> new Sorted(new TreeSet<>(queue)), s -> queue = s.numbers());
                case "long decimal" ->
                    put(_ -> balance = new BigDecimal("7".repeat(11_000)))
                            .keep(Balance.class, () -> new Balance(balance), saved -> balance = saved.balance());
                case "random" -> put(number -> random = new Random(number));
                case "cycle loses an edge" -> put(this::befriendAll).keep(Numbers.class, this::ids, this::restoreChain);
                case "cycles" -> put(this::befriendAll).keep(Numbers.class, this::ids, this::restoreFriends);
                case "long chain" -> put(this::befriendLast).keep(Numbers.class, this::ids, this::restoreChain);
                case "set in another order" ->
                    put(number -> numbers.add(twice.apply(number)))
                            .keep(Numbers.class, () -> listOf(numbers), this::restoreReversed);
                case "time in restore" ->
                    put(number -> deadline = now().plusSeconds(number))
                            .keep(
                                    TimeLeft.class,
                                    () -> new TimeLeft(Duration.between(now(), deadline)),
                                    saved -> deadline = now().plus(saved.left()));
                default -> throw new IllegalArgumentException(name);
            };
        }

        private static Numbers listOf(Set<Long> set) {
            return new Numbers(List.copyOf(set));
        }

        private void restoreReversed(Numbers saved) {
            numbers = new LinkedHashSet<>(saved.numbers().reversed());
        }

        private void restoreQueue(Numbers saved) {
            queue = new LinkedHashSet<>(saved.numbers());
        }

        private void open(long number) {
            var account = new Account();
            account.id = number;
            account.balance = 100;
            accounts.add(account);
        }

        private Numbers ids() {
            return listOf(people.keySet());
        }

        private void befriendAll(long id) {
            var person = new Person(id);
            for (Person other : people.values()) {
                other.friends.add(person);
                person.friends.add(other);
            }
            people.put(id, person);
        }

        private void befriendLast(long id) {
            var person = new Person(id);
            if (people.containsKey(id - 1)) {
                person.friends.add(people.get(id - 1));
            }
            people.put(id, person);
        }

        private void restoreFriends(Numbers saved) {
            people.clear();
            saved.numbers().forEach(this::befriendAll);
        }

        private void restoreChain(Numbers saved) {
            people.clear();
            saved.numbers().forEach(this::befriendLast);
        }
    }

    UnitTester() {
        on(Try.class, request -> {
            Sample sample = new Sample().as(request.service().replace("owned ", ""));
            if (request.service().startsWith("owned ")) {
                new ServiceNode(sample);
            }
            try {
                for (int number = 1; number <= request.calls(); number++) {
                    sample.call(new Put(number), Instant.ofEpochSecond(number));
                }
                return new TryOk("", sample.restores);
            } catch (FatalError | IllegalStateException e) {
                return new TryOk(e.getMessage(), sample.restores);
            }
        });
    }
}
