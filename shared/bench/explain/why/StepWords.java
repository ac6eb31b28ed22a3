package bench.explain.why;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import bench.slice.Location;
import bench.slice.Step;
import bench.slice.Step.Kind;
import bench.slice.StepText;
import java.util.Optional;
import sim.event.Event;

/** Puts recorded steps into the words of a sentence. */
record StepWords(EventGraph graph) {
    private static final int VALUE_WIDTH = 44;

    static String code(Step step) {
        return Words.quote(StepText.expression(step));
    }

    static String value(Step step) {
        return value(step, step);
    }

    static String value(Step step, Step moment) {
        return Words.oneLine(StepText.value(step, moment), VALUE_WIDTH);
    }

    /** Returns {@code `next + step` (0 + 2)}, or for a call, {@code `log.get(3)`}. */
    static String withValues(Step step) {
        String evaluated = StepText.evaluated(step);
        if (evaluated.equals(StepText.expression(step))
                || evaluated.matches(".*= null|([A-Z_]+) == \\1")
                || evaluated.length() > Words.WIDTH) {
            return code(step);
        }
        boolean isCall = evaluated.matches("!?[a-zA-Z].*\\)");
        return isCall ? Words.quote(evaluated) : code(step) + " (" + Words.oneLine(evaluated, Words.WIDTH) + ")";
    }

    static String target(Step access) {
        Location location = access.location().orElseThrow();
        return location.owner().isStore()
                ? "key " + Words.quote(location.key()) + " of "
                        + location.owner().name()
                : Words.quote(location.name());
    }

    String at(Step step) {
        return step.place().map(graph::where).orElse("");
    }

    /** Returns {@code set `sum` to 3 at line 9}, or what else the access did. */
    String action(Step access) {
        boolean hasKey = access.location().orElseThrow().key() != null;
        String target = target(access);
        String action = switch (access.kind()) {
            case REMOVAL -> "removed " + value(access.replaced().orElseThrow()) + " from " + target;
            case WRITE ->
                access.replaced()
                        .map(old -> "changed " + target + " from " + value(old) + " to " + value(access))
                        .orElse(
                                hasKey
                                        ? "set " + target + " to " + value(access)
                                        : "added " + value(access) + " to " + target);
            default -> {
                boolean isSize = access.method().equals("size");
                boolean isContent = access.is(Kind.READ) || access.method().startsWith("get") && hasKey;
                yield "read " + (isSize ? "the size of " : "") + target
                        + (isSize || isContent ? " (" + value(access) + ")" : "");
            }
        };
        return action + at(access);
    }

    Optional<TracedTask> task(Step step) {
        return graph.task(step.task());
    }

    /** Returns a name such as {@code n0's handler for c3's `add`}. */
    String actor(Step step) {
        return task(step).map(Words::name).orElse("the constructor");
    }

    TracedMessage message(Step sent) {
        return graph.messageOf(sent.event()).orElseThrow();
    }

    /** Returns the event that shows an access in a timeline: a change of a field, or a request to a store. */
    Optional<Integer> event(Step access) {
        if (access.location().orElseThrow().owner().isStore()) {
            return message(access).request().map(TracedMessage::sent);
        }
        return Optional.of(access.event() + 1)
                .filter(id -> access.isChange() && id < graph.size() && graph.event(id) instanceof Event.Changed);
    }
}
