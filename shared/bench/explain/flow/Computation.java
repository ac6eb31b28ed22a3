package bench.explain.flow;

import bench.explain.graph.TracedMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Says which inputs a wrong reply had, for mistakes that are in the arithmetic and not in the movement of a value. */
final class Computation {
    private Computation() {}

    static Facts of(Memory memory, String observation, List<TracedMessage> replies) {
        Facts facts = new Facts(memory.graph());
        if (!observation.isEmpty()) {
            facts.say("%s", observation);
        }
        for (TracedMessage reply : replies) {
            BackwardSlice slice = new BackwardSlice(memory, reply);
            Facts own = new Facts(memory.graph()).blame(reply.sent());

            if (observation.isEmpty()) {
                describe(slice, own);
            }
            if (observation.isEmpty() && replies.size() == 1) {
                describeLastWrite(memory, slice, own);
            }
            slice.tasks().reversed().forEach(task -> own.citeEndOf(task, 4));
            citeInputs(slice, own);
            facts.and(own);
        }
        return facts;
    }

    private static void describe(BackwardSlice slice, Facts facts) {
        Stream<String> keys = slice.storeReads().reversed().stream()
                .map(read -> read.cell() + " (" + Words.content(read.returned()) + ")");
        Stream<String> peers = slice.nodes().stream().skip(1).map(peer -> peer + "'s reply");
        Stream<String> fields = slice.inputs().stream()
                .map(Write::cell)
                .filter(cell -> cell.owner().equals(slice.node()))
                .map(cell -> "`" + cell.fields().getFirst() + "`");
        String inputs = Words.some(Stream.of(keys, peers, fields).flatMap(each -> each));
        facts.say(
                "%s replied %s to %s%s.",
                slice.node(),
                Words.reply(slice.reply()),
                Words.requestOf(slice.reply()),
                inputs.isEmpty() ? "" : " after reading " + inputs);
        slice.calls().reversed().stream().limit(2).forEach(call -> facts.show(call.sent()));
    }

    private static void describeLastWrite(Memory memory, BackwardSlice slice, Facts facts) {
        slice.inputs().stream().findFirst().ifPresent(write -> {
            String when = slice.made(write) ? "for this request" : new Words(memory.graph()).during(write.event());
            facts.say("Before that, %s had %s %s.", write.node(), Words.change(write), when)
                    .show(write.event());
        });
    }

    /** Returns the values that the author's fields had when the request arrived, for the fields that it read. */
    static Optional<String> state(Memory memory, BackwardSlice slice) {
        String node = slice.author();
        int start = slice.startAt(node);
        Map<Cell, JsonNode> values = new LinkedHashMap<>();
        for (Write write : slice.inputs()) {
            if (write.cell().owner().equals(node)
                    && memory.crash(node, write.time(), start).isEmpty()) {
                if (write.time() > start) {
                    values.put(write.cell(), write.before());
                } else {
                    values.putIfAbsent(write.cell(), write.after());
                }
            }
        }
        String fields = Words.some(values.entrySet().stream()
                .filter(field -> !field.getValue().isMissingNode())
                .map(field -> field.getKey() + " = " + Words.content(field.getValue())));
        return fields.isEmpty() ? Optional.empty() : Optional.of(node + " had " + fields);
    }

    /** Adds the writes that produced the slice's inputs, one for each line, and then the slice's own last lines. */
    static void citeInputs(BackwardSlice slice, Facts facts) {
        slice.inputs().stream().limit(2).forEach(write -> facts.show(write.event()));
        slice.tasks().reversed().forEach(task -> facts.citeEndOf(task, 2));
        slice.inputs().forEach(write -> facts.cite(write.event()));
        slice.calls().reversed().forEach(call -> facts.cite(call.sent()));
        slice.tasks().reversed().forEach(task -> facts.citeEndOf(task, 5));
    }
}
