package bench.steps;

import bench.source.Starter;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of the starter that the judge recognises in the nodes of one run. Each reason continues "the nodes". */
final class Coverage {
    private final String stage;
    private final Set<Part> recognised = EnumSet.allOf(Part.class);

    /** The parts that the stage's starter has, but the nodes do not. */
    private final Map<Part, String> replaced = new EnumMap<>(Part.class);

    private final Map<Part, String> expected = new EnumMap<>(Part.class);
    private final Set<Part> seen = EnumSet.noneOf(Part.class);

    Coverage(String stage) {
        this.stage = stage;
    }

    boolean has(Part part) {
        return recognised.contains(part);
    }

    /** Returns the name of one of Raft's messages if the judge can read it, and otherwise {@code UNKNOWN}. */
    Starter message(String type) {
        Starter name = Starter.ofType(type);
        return nameIfRecognised(name, Part.ofMessage(name));
    }

    /** Returns the name of a group's command if the judge can read it, and otherwise {@code UNKNOWN}. */
    Starter command(String type) {
        Starter name = Starter.ofType(type);
        return nameIfRecognised(name, Part.ofCommand(name));
    }

    private Starter nameIfRecognised(Starter name, Optional<Part> part) {
        return part.isPresent() && has(part.get()) ? name : Starter.UNKNOWN;
    }

    /** Stops reading this part, and applying the rules that assume it. */
    void doWithout(Part part, String reason) {
        if (!has(part)) {
            return;
        }
        recognised.remove(part);
        if (part.isIn(stage)) {
            replaced.put(part, reason);
        }
        Stream.of(Part.values()).filter(other -> other.buildsOn(part)).forEach(other -> doWithout(other, reason));
    }

    /** A node has done something for which the starter uses this part. If no node ever uses it, the remark says so. */
    void expect(Part part, String reason) {
        expected.put(part, reason);
    }

    void saw(Part part) {
        seen.add(part);
    }

    boolean hasSeen(Part part) {
        return seen.contains(part);
    }

    boolean allows(StepRule.Ban<?> ban) {
        return replaced.isEmpty() || ban.appliesWithout(missedBy(ban.rule(), replaced.keySet()));
    }

    /** A message of the nodes' own turns a rule off only if it may have taken the place of what the rule counts. */
    private Set<Part> missedBy(StepRule rule, Set<Part> missing) {
        Set<Part> missed = EnumSet.noneOf(Part.class);
        missed.addAll(missing);
        if (rule.evidence().stream().allMatch(part -> (has(part) && hasSeen(part)) || !part.isIn(stage))) {
            missed.remove(Part.MESSAGES);
        }
        return missed;
    }

    private boolean isAffected(StepRule rule, Set<Part> missing) {
        return missedBy(rule, missing).stream().anyMatch(rule::uses);
    }

    /** Names the rules that did not apply, and says why. */
    Optional<String> remark(List<StepRule> rules) {
        if (!has(Part.TERM)) {
            return Optional.of("the " + StepRule.NOT_APPLIED + ", because the nodes " + replaced.get(Part.TERM));
        }
        var missing = new EnumMap<>(expected);
        missing.keySet().removeIf(part -> seen.contains(part) || !part.isIn(stage));
        missing.putAll(replaced);
        missing.keySet().removeIf(part -> rules.stream().noneMatch(rule -> isAffected(rule, Set.of(part))));
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = rules.stream()
                .filter(rule -> isAffected(rule, missing.keySet()))
                .map(rule -> rule.name() + (rule.appliesWithout(missedBy(rule, missing.keySet())) ? " (in part)" : ""))
                .toList();
        String reasons = missing.values().stream().distinct().collect(Collectors.joining(", and "));
        return Optional.of("%d of the %d %s, because the nodes %s. They are: %s"
                .formatted(names.size(), rules.size(), StepRule.NOT_APPLIED, reasons, String.join(", ", names)));
    }
}
