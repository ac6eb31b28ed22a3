package bench.steps;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Applies a stage's rules to the steps of one run, until one breaks or none applies any more. */
final class Referee {
    private final List<StepRule> rules;
    private final Map<Class<?>, List<StepRule.Ban<?>>> bans;
    private final Story story;
    private final Runnable onViolation;
    private final Coverage coverage;
    private Optional<Violation> violation = Optional.empty();

    Referee(List<StepRule> rules, Coverage coverage, Story story, Runnable onViolation) {
        this.rules = rules;
        this.coverage = coverage;
        this.bans =
                rules.stream().flatMap(rule -> rule.bans().stream()).collect(Collectors.groupingBy(StepRule.Ban::kind));
        this.story = story;
        this.onViolation = onViolation;
    }

    boolean isActive() {
        return violation.isEmpty() && coverage.has(Part.TERM);
    }

    /** The story's last note must be that of this step. */
    void judge(Step step) {
        for (StepRule.Ban<?> ban : bans.getOrDefault(step.getClass(), List.of())) {
            if (isActive() && coverage.allows(ban)) {
                Optional<String> fact = ban.judge(step);
                if (fact.isPresent()) {
                    violation = Optional.of(new Violation(ban.rule(), fact.get(), story.about(step.topics())));
                    onViolation.run();
                }
            }
        }
    }

    Coverage coverage() {
        return coverage;
    }

    Story story() {
        return story;
    }

    Optional<Violation> violation() {
        return violation;
    }

    /** Says which rules did not apply. */
    Optional<String> remark() {
        return coverage.remark(rules);
    }
}
