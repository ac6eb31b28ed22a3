package bench.steps;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies a stage's rules to the steps of one run, until one breaks or none applies any more. */
final class Referee {
    private final List<StepRule> rules;
    private final Map<Class<?>, List<StepRule.Ban<?>>> bans;
    private final Story story;
    private final Runnable onViolation;
    private final Map<Starter, String> replaced = new EnumMap<>(Starter.class);
    private Optional<Violation> violation = Optional.empty();
    private Optional<String> obstacle = Optional.empty();

    Referee(List<StepRule> rules, Story story, Runnable onViolation) {
        this.rules = rules;
        this.bans =
                rules.stream().flatMap(rule -> rule.bans().stream()).collect(Collectors.groupingBy(StepRule.Ban::kind));
        this.story = story;
        this.onViolation = onViolation;
    }

    boolean isActive() {
        return violation.isEmpty() && obstacle.isEmpty();
    }

    /** The story's last note must be that of this step. */
    void judge(Step step) {
        for (StepRule.Ban<?> ban : bans.getOrDefault(step.getClass(), List.of())) {
            if (isActive() && (replaced.isEmpty() || ban.rule().appliesWithout(replaced.keySet()))) {
                Optional<String> fact = ban.judge(step);
                if (fact.isPresent()) {
                    violation = Optional.of(new Violation(ban.rule(), fact.get(), story.about(step.topics())));
                    onViolation.run();
                }
            }
        }
    }

    /** Stops applying the rules that assume this part. The reason continues "the nodes". */
    void doWithout(Starter part, String reason) {
        if (!replaced.containsKey(part) && rules.stream().anyMatch(rule -> !rule.appliesWithout(Set.of(part)))) {
            replaced.put(part, reason);
        }
    }

    void giveUp(String reason) {
        obstacle = Optional.of(reason);
    }

    Story story() {
        return story;
    }

    Optional<Violation> violation() {
        return violation;
    }

    /** Says which rules did not apply. */
    Optional<String> remark() {
        if (obstacle.isPresent()) {
            return Optional.of("the step rules did not apply, because the nodes " + obstacle.get());
        }
        long skipped = rules.stream()
                .filter(rule -> !rule.appliesWithout(replaced.keySet()))
                .count();
        String reasons = String.join(", and ", replaced.values());
        return skipped == 0
                ? Optional.empty()
                : Optional.of("%d of the %d step rules did not apply, because the nodes %s"
                        .formatted(skipped, rules.size(), reasons));
    }
}
