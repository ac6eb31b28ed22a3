package bench.steps;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Changes of one member: section 4.1 of Ongaro's dissertation, and its correction of 2015. */
final class MembershipRules {
    private static final StepRule ONE_AT_A_TIME = new StepRule(
                    "8e",
                    "one change",
                    "A leader adds or removes one member at a time, and only after the previous change is committed.")
            .assumes(Part.CONFIGURATIONS)
            .forbids(
                    Step.ChangeBegun.class,
                    step -> step.earlier().size() > 1,
                    step -> "began a change to %s before the change to %s was committed"
                            .formatted(step.members(), step.earlier().getLast()))
            .forbids(
                    Step.ChangeBegun.class,
                    step -> differences(step.earlier().getLast(), step.members()) > 1,
                    step -> "went from %s to %s in one change"
                            .formatted(step.earlier().getLast(), step.members()));

    private static final StepRule COMMIT_FIRST = new StepRule(
                    "8e",
                    "first change",
                    "A leader begins a change only after it has committed an entry of its own term.")
            .assumes(Part.CONFIGURATIONS)
            .forbids(
                    Step.ChangeBegun.class,
                    step -> lastCommitted(step.node()).term() != step.node().term(),
                    step -> "began a change to %s when it had committed only up to %s"
                            .formatted(step.members(), lastCommitted(step.node())));

    private static final StepRule CONFIRM_COMMITTED = new StepRule(
                    "8e", "confirmed change", "A node confirms a change only after it is committed in the log.")
            .keptBy("changeTo")
            .assumes(Part.CONFIGURATIONS)
            .allowsOwnMessagesBeside(Part.CONFIGURATIONS)
            .forbids(
                    Step.ChangeConfirmed.class,
                    step -> step.isAddition()
                            ? !step.node().group().hasEverHad(step.member())
                            : members(step.node()).contains(step.member()),
                    step -> "confirmed that %s is %s, but the committed members are %s"
                            .formatted(step.member(), step.isAddition() ? "added" : "removed", members(step.node())));

    static final List<StepRule> ALL = List.of(ONE_AT_A_TIME, COMMIT_FIRST, CONFIRM_COMMITTED);

    private MembershipRules() {}

    private static long differences(Set<String> before, Set<String> after) {
        return Stream.concat(before.stream(), after.stream())
                .filter(node -> before.contains(node) != after.contains(node))
                .count();
    }

    private static Position lastCommitted(Replica node) {
        return node.log().at(node.commitIndex());
    }

    private static Set<String> members(Replica node) {
        return node.group().membersAt(node.group().commitIndex());
    }
}
