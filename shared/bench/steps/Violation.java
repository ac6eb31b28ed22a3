package bench.steps;

import bench.checker.Anomaly;
import bench.checker.Symptom;
import java.util.List;
import java.util.Optional;
import sim.engine.Envelope;
import sim.event.Place;

/**
 * The first step of a run that broke a rule.
 *
 * @param fact what the step did, as a sentence
 * @param story the steps that led there, and last the step itself. Only a traced run has them.
 */
public record Violation(StepRule rule, String fact, List<Note> story) implements Symptom {
    /**
     * One effect of a node's task.
     *
     * @param actor the node, or its group if it applied a command
     * @param message the message that the task was handling, or that carried the command
     * @param command the command that it was applying
     * @param sent the message that it sent, if that is the effect
     * @param stack the node's methods at that moment, the innermost first
     */
    public record Note(
            long timeNanos,
            String actor,
            Optional<Envelope> message,
            Optional<String> command,
            String effect,
            Optional<Envelope> sent,
            List<Frame> stack) {
        /** Walking a stack is slow, so only a note that may be a story's last gets one. */
        Note withStack() {
            return stack.isEmpty() ? new Note(timeNanos, actor, message, command, effect, sent, Story.stack()) : this;
        }

        boolean isSameEffectAs(Note other) {
            return timeNanos == other.timeNanos
                    && actor.equals(other.actor)
                    && effect.equals(other.effect)
                    && command.equals(other.command);
        }
    }

    public record Frame(String method, Place place) {}

    @Override
    public boolean breaksInvariant() {
        return true;
    }

    public Anomaly asAnomaly() {
        return Anomaly.warns(StepRule.ANOMALY, 1, fact + " " + citation()).with(this);
    }

    /** Returns a line such as "Rule: a node's term never decreases (chapter 8a)." */
    public String citation() {
        String sentence = rule.sentence();
        return "Rule: " + Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1, sentence.length() - 1)
                + " (chapter " + rule.stage() + ").";
    }
}
