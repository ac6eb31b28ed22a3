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

    static final String NOT_APPLIED = "step rules did not apply";

    /**
     * One kind of step that breaks a rule.
     *
     * @param fact says what such a step did, as the rest of a sentence that begins with its actor
     * @param assumptions the parts of the starter without which a correct step could look like this one
     */
    record Ban<S extends Step>(
            StepRule rule, Class<S> kind, Predicate<S> isBroken, Function<S, String> fact, Set<Part> assumptions) {
        boolean appliesWithout(Set<Part> replaced) {
            return Collections.disjoint(assumptions, replaced);
        }

        Optional<String> judge(Step step) {
            S typed = kind.cast(step);
            return isBroken.test(typed) ? Optional.of(step.actor() + " " + fact.apply(typed) + ".") : Optional.empty();
        }
    }

    private final String stage;
    private final String name;
    private final String sentence;
    private final List<Ban<?>> bans = new ArrayList<>();
    private final Set<Part> assumptions = EnumSet.of(Part.TERM);
    private final Set<Part> sources = EnumSet.noneOf(Part.class);
    private final Set<Part> evidence = EnumSet.noneOf(Part.class);
    private List<String> methods = List.of();

    StepRule(String stage, String name, String sentence) {
        this.stage = stage;
        this.name = name;
        this.sentence = sentence;
    }

    /** Whether a run's remark is the one that names the step rules that did not apply. */
    public static boolean isNotAppliedRemark(String remark) {
        return remark.contains(NOT_APPLIED);
    }

    /** Returns the rules that the chapters of these stages introduce. */
    public static List<StepRule> introducedBy(List<String> stages) {
        return Stream.of(
                        ElectionRules.ALL,
                        LogRules.ALL,
                        DiskRules.ALL,
                        MembershipRules.ALL,
                        ShardRules.ALL,
                        CommitRules.ALL)
                .flatMap(List::stream)
                .filter(rule -> stages.contains(rule.stage))
                .toList();
    }

    /** @param alsoAssumed the parts that only this ban assumes */
    <S extends Step> StepRule forbids(
            Class<S> kind, Predicate<S> isBroken, Function<S, String> fact, Part... alsoAssumed) {
        Set<Part> assumed = EnumSet.copyOf(assumptions);
        assumed.addAll(List.of(alsoAssumed));
        bans.add(new Ban<>(this, kind, isBroken, fact, assumed));
        return this;
    }

    /** Names the parts without which the rule still holds, but misses some steps. */
    StepRule watches(Part... parts) {
        sources.addAll(List.of(parts));
        return this;
    }

    /** Names the parts that all of the following bans assume. */
    StepRule assumes(Part... parts) {
        assumptions.addAll(List.of(parts));
        return this;
    }

    /** The following bans apply to nodes with messages of their own only once the nodes have used these parts. */
    StepRule allowsOwnMessagesBeside(Part... parts) {
        evidence.addAll(List.of(parts));
        return assumes(Part.MESSAGES);
    }

    Set<Part> evidence() {
        return evidence;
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

    /** Returns a few words that identify the rule without giving it away. */
    public String name() {
        return name;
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

    /** Whether any of the rule is left. */
    boolean appliesWithout(Set<Part> replaced) {
        return bans.stream().anyMatch(ban -> ban.appliesWithout(replaced));
    }

    boolean uses(Part part) {
        return sources.contains(part)
                || bans.stream().anyMatch(ban -> ban.assumptions().contains(part));
    }
}
