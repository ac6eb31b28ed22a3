package bench.workload;

import bench.checker.Checker;
import bench.checker.LagMeter;
import bench.checker.counter.CounterAction;
import bench.checker.counter.CounterChecker;
import bench.checker.counter.CounterLag;
import bench.edn.CounterNotation;
import bench.edn.Notation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import node.Request;

/** A counter: what is added on one node is to be counted on all in the end. */
final class CounterWorkload implements Workload<CounterAction> {
    private static final int LEAST_DELTA = -5;
    private static final int GREATEST_DELTA = 4;
    private static final long BASE = 10;
    private static final int MAX_DIGITS = 7;

    /** The sum of a run's adds then fits into an {@code int}. */
    private static final long MAX_TYPED_DELTA = 1_000_000;

    private final String name;
    private final boolean onlyGrows;

    private CounterWorkload(String name, boolean onlyGrows) {
        this.name = name;
        this.onlyGrows = onlyGrows;
    }

    /** A counter that only grows. */
    static CounterWorkload growing() {
        return new CounterWorkload("g-counter", true);
    }

    /** A counter that may be added negative numbers to. */
    static CounterWorkload upAndDown() {
        return new CounterWorkload("pn-counter", false);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Client<CounterAction> client(Options options) {
        return new CounterClient();
    }

    @Override
    public Generator<CounterAction> generator(Options options, RandomGenerator random) {
        var usual = new CounterGenerator(options, random);
        if (!BurstGenerator.isAskedFor(options)) {
            return usual;
        }
        var mix = new SkewedMix<>(usual, CounterAction.Read.class::isInstance, random);
        return new BurstGenerator<>(mix, usual, options, random);
    }

    @Override
    public Checker<CounterAction> checker(Options options) {
        return new CounterChecker();
    }

    @Override
    public Optional<LagMeter<CounterAction>> lagMeter() {
        return onlyGrows ? Optional.of(new CounterLag()) : Optional.empty();
    }

    @Override
    public Optional<ReadBack<CounterAction>> readBack() {
        return Optional.of(new ReadBack<>(
                CounterAction.Add::new,
                number -> List.of(new CounterAction.Read(null)),
                (read, number) -> read instanceof CounterAction.Read(var sum) && sum >= number));
    }

    @Override
    public CounterAction withRecognisableValue(CounterAction action) {
        return action instanceof CounterAction.Add(long delta) && Math.abs(delta) < BASE
                ? new CounterAction.Add(BASE * delta)
                : action;
    }

    /** The adds become 10, 100, 1000 and so on. Each digit of a sum then shows how often one add was counted. */
    @Override
    public List<CounterAction> withDistinctValues(List<CounterAction> actions) {
        if (actions.stream().filter(CounterAction.Add.class::isInstance).count() > MAX_DIGITS) {
            return Workload.super.withDistinctValues(actions);
        }
        List<CounterAction> distinct = new ArrayList<>();
        long amount = BASE;
        for (CounterAction action : actions) {
            if (action instanceof CounterAction.Add(long delta)) {
                distinct.add(new CounterAction.Add(Long.signum(delta) * amount));
                amount *= BASE;
            } else {
                distinct.add(action);
            }
        }
        return distinct;
    }

    /** Counts the sums of all subsets of the adds. */
    @Override
    public int distinguishableResults(List<CounterAction> actions) {
        Set<Long> sums = new HashSet<>(Set.of(0L));
        for (CounterAction action : actions) {
            if (action instanceof CounterAction.Add(long delta)) {
                sums.addAll(sums.stream().map(sum -> sum + delta).toList());
            }
        }
        return sums.size();
    }

    @Override
    public RequestRules<CounterAction> requestRules(Options options) {
        return new RequestRules<>() {
            @Override
            public void check(CounterAction action) {
                long delta = action instanceof CounterAction.Add add ? add.value() : 0;
                if (delta < 0 && onlyGrows) {
                    throw new IllegalArgumentException(
                            "This counter only grows, and a node may rely on that. Add 0 or more.");
                }
                if (delta < -MAX_TYPED_DELTA || delta > MAX_TYPED_DELTA) {
                    throw new IllegalArgumentException(
                            "The counter could overflow. Change it by at most " + MAX_TYPED_DELTA + " at a time.");
                }
            }
        };
    }

    @Override
    public Set<String> specificOptions() {
        return Set.of(Numbering.OPTION);
    }

    @Override
    public List<String> warmUpRequests() {
        return """
            {"type":"add","delta":1}
            {"type":"read"}
            """.lines().toList();
    }

    @Override
    public Notation<CounterAction> notation() {
        return new CounterNotation();
    }

    private final class CounterGenerator implements Generator<CounterAction> {
        private final RandomGenerator random;
        private final Numbering numbering;
        private final OncePerThread finalReads;
        private long adds;

        CounterGenerator(Options options, RandomGenerator random) {
            this.random = random;
            this.numbering = options.numbering();
            this.finalReads = new OncePerThread(options.concurrency());
        }

        /** As likely an add as a read; where negative adds are dropped, there are two reads to an add. */
        @Override
        public CounterAction next(int process, long nowNanos) {
            while (true) {
                if (random.nextBoolean()) return new CounterAction.Read(null);
                int delta = random.nextInt(LEAST_DELTA, GREATEST_DELTA + 1);
                if (delta >= 0 || !onlyGrows) return new CounterAction.Add(numbering.delta(adds++, delta));
            }
        }

        @Override
        public boolean hasFinalPhase() {
            return true;
        }

        @Override
        public CounterAction nextFinal(int process, long sinceQuietNanos) {
            return finalReads.isFirst(process) ? new CounterAction.Read(null) : null;
        }
    }

    private static final class CounterClient extends Client<CounterAction> {
        private record Add(long delta) implements Request<AddOk> {}

        private record AddOk() {}

        private record Read() implements Request<ReadOk> {}

        private record ReadOk(long value) {}

        @Override
        public boolean believesErrors() {
            return false;
        }

        @Override
        public CounterAction invoke(String server, CounterAction action) {
            return switch (action) {
                case CounterAction.Read _ ->
                    new CounterAction.Read(ask(server, new Read()).value());
                case CounterAction.Add(var delta) -> {
                    ask(server, new Add(delta));
                    yield action;
                }
            };
        }
    }
}
