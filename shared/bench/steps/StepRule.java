package bench.steps;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One sentence of a protocol, and the steps that break it. */
public final class StepRule {
    /** The anomaly of every step rule. */
    public static final String ANOMALY = "broken rule";

    /** @param fact says what such a step did, as the rest of a sentence that begins with its actor */
    record Ban<S extends Step>(StepRule rule, Class<S> kind, Predicate<S> isBroken, Function<S, String> fact) {
        Optional<String> judge(Step step) {
            S typed = kind.cast(step);
            return isBroken.test(typed) ? Optional.of(step.actor() + " " + fact.apply(typed) + ".") : Optional.empty();
        }
    }

    private final String stage;
    private final String sentence;
    private final List<Ban<?>> bans = new ArrayList<>();
    private final Set<Starter> assumptions = EnumSet.noneOf(Starter.class);
    private List<String> methods = List.of();

    StepRule(String stage, String sentence) {
        this.stage = stage;
        this.sentence = sentence;
    }

    /** Returns the rules of a stage and of those that it builds on. Stage 9 builds on 8d. */
    public static List<StepRule> upTo(String stage) {
        if (!stage.startsWith("8") && !stage.startsWith("9")) {
            return List.of();
        }
        return Stream.of(
                        ElectionRules.ALL,
                        LogRules.ALL,
                        DiskRules.ALL,
                        MembershipRules.ALL,
                        ShardRules.ALL,
                        CommitRules.ALL)
                .flatMap(List::stream)
                .filter(rule -> rule.stage.compareTo(stage) <= 0)
                .filter(rule -> !rule.stage.equals("8e") || stage.equals("8e"))
                .toList();
    }

    <S extends Step> StepRule forbids(Class<S> kind, Predicate<S> isBroken, Function<S, String> fact) {
        bans.add(new Ban<>(this, kind, isBroken, fact));
        return this;
    }

    StepRule assumes(Starter... parts) {
        assumptions.addAll(List.of(parts));
        return this;
    }

    /** Names the starter's methods that keep the rule, if they may have returned by the time that it breaks. */
    StepRule keptBy(String... names) {
        methods = List.of(names);
        return this;
    }

    /** Returns the stage whose chapter introduces the rule. */
    public String stage() {
        return stage;
    }

    public String sentence() {
        return sentence;
    }

    public List<String> methods() {
        return methods;
    }

    List<Ban<?>> bans() {
        return bans;
    }

    boolean appliesWithout(Set<Starter> replaced) {
        return Collections.disjoint(assumptions, replaced);
    }
}
