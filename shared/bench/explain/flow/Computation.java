package bench.explain.flow;

import bench.explain.graph.TracedMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
                describe(memory, slice, own);
            }
            citeInputs(slice, own);
            facts.and(own);
        }
        return facts;
    }

    private static void describe(Memory memory, BackwardSlice slice, Facts facts) {
        Stream<String> keys = slice.storeReads().reversed().stream()
                .map(read -> read.cell() + " (" + Words.content(read.returned()) + ")");
        Stream<String> peers = slice.nodes().stream().skip(1).map(peer -> "a reply from " + peer);
        String inputs = Words.some(Stream.of(keys, peers, fields(memory, slice)).flatMap(each -> each));
        String reply =
                slice.node() + " replied " + Words.reply(slice.reply()) + " to " + Words.requestOf(slice.reply());
        if (!inputs.isEmpty()) {
            facts.say("%s after reading %s.", reply, inputs);
        } else if (slice.calls().isEmpty()) {
            facts.say("%s without asking another node or a store.", reply);
        } else {
            facts.say("%s.", reply);
        }
        slice.calls().reversed().stream().limit(2).forEach(call -> facts.show(call.sent()));
    }

    /** Says which fields the node read, with their values. */
    static void describeFields(Memory memory, BackwardSlice slice, Facts facts) {
        String fields = Words.some(fields(memory, slice));
        if (!fields.isEmpty()) {
            facts.say("%s had %s.", slice.node(), fields);
        }
    }

    /** Returns the fields that the replying node read, with the values that they had when the request arrived. */
    private static Stream<String> fields(Memory memory, BackwardSlice slice) {
        Map<Cell, JsonNode> values = new LinkedHashMap<>();
        for (Write write : slice.inputs()) {
            boolean isFromThisIncarnation =
                    memory.crash(slice.node(), write.time(), slice.start()).isEmpty();
            if (write.cell().owner().equals(slice.node()) && isFromThisIncarnation) {
                if (write.time() > slice.start()) {
                    values.put(write.cell(), write.before());
                } else {
                    values.putIfAbsent(write.cell(), write.after());
                }
            }
        }
        return values.entrySet().stream()
                .filter(field -> !field.getValue().isMissingNode())
                .map(field -> field.getKey() + " = " + Words.content(field.getValue()));
    }

    /** Adds the writes that produced the slice's inputs, one for each line, and then the slice's own last lines. */
    static void citeInputs(BackwardSlice slice, Facts facts) {
        slice.tasks().reversed().forEach(task -> facts.citeEndOf(task, 2));
        slice.inputs().stream().limit(2).forEach(write -> facts.show(write.event()));
        slice.inputs().forEach(write -> facts.cite(write.event()));
        slice.calls().reversed().forEach(call -> facts.cite(call.sent()));
        slice.tasks().reversed().forEach(task -> facts.citeEndOf(task, 5));
    }
}
