package bench.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import sim.explore.Chooser;
import sim.explore.Step;
import sim.explore.Step.Begin;
import sim.explore.Step.Timer;

/**
 * Chooses at random, but so that what needs few things in their order is likely: every step has a priority, the highest one comes
 * first, and at a few moments drawn beforehand the step that would come next is put behind all others (Burckhardt et al., <i>A
 * Randomized Scheduler with Probabilistic Guarantees of Finding Bugs</i>, 2010). Of n steps that are chosen from in k choices, a
 * bug that needs d of them in their order comes up with a chance of at least 1/(n k<sup>d-1</sup>). Every step is a thread of its
 * own here, since links keep no order.
 */
final class Pct implements Chooser {
    private final RandomGenerator random;
    private final List<Integer> setbacks = new ArrayList<>(); // the choices at which one is put behind all others
    private final boolean isOfOperations;
    private final Map<Step, Double> priorities = new HashMap<>();
    private final Map<Step, Step> threads = new HashMap<>(); // each named by the step that began it
    private Step last;
    private int choices;

    /**
     * @param depth d: how many steps have to come in their order
     * @param length k: how many choices there will be
     */
    Pct(int depth, int length, RandomGenerator random) {
        this(depth, length, random, false);
    }

    private Pct(int depth, int length, RandomGenerator random, boolean isOfOperations) {
        this.random = random;
        this.isOfOperations = isOfOperations;
        for (int i = 1; i < depth; i++) setbacks.add(random.nextInt(Math.max(1, length)));
    }

    /**
     * Here an operation is a thread, with all that it brings about, and so is what a timer does. So one is interrupted, and
     * others run from their beginning to their end meanwhile: what is read before an await and used after it shows.
     */
    static Pct ofOperations(int length, RandomGenerator random) {
        return new Pct(2, length, random, true);
    }

    @Override
    public int choose(List<Step> possible) {
        for (var step : possible) threads.computeIfAbsent(step, this::thread);
        last = possible.size() == 1 ? possible.getFirst() : chosen(possible);
        return possible.indexOf(last);
    }

    /** What was not possible before the last step is its doing. */
    private Step thread(Step step) {
        boolean isBegun = last == null
                || step instanceof Begin
                || step instanceof Timer
                || step.place().isEmpty();
        return isOfOperations && !isBegun ? threads.get(last) : step;
    }

    private Step chosen(List<Step> possible) {
        for (var step : possible) {
            priorities.computeIfAbsent(step, any -> random.nextDouble());
            priorities.computeIfAbsent(threads.get(step), any -> random.nextDouble());
        }
        for (int i = 0; i < setbacks.size(); i++)
            if (setbacks.get(i) == choices) priorities.put(threads.get(highest(possible)), -1.0 - i);
        choices++;
        return highest(possible);
    }

    private Step highest(List<Step> possible) {
        return possible.stream()
                .max(Comparator.<Step, Double>comparing(step -> priorities.get(threads.get(step)))
                        .thenComparing(priorities::get))
                .orElseThrow();
    }

    /** k of this run. */
    int choices() {
        return choices;
    }

    /** n of this run. */
    int steps() {
        return priorities.size();
    }

    /** The chance that {@code runs} runs of these n and k all miss a bug of depth {@code depth}, or less. */
    static double missed(int depth, int steps, int choices, long runs) {
        double found = 1 / (Math.max(1, steps) * Math.pow(Math.max(1, choices), depth - 1));
        return Math.pow(1 - found, runs);
    }
}
