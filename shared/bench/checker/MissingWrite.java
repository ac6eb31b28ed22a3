package bench.checker;

import bench.history.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import node.Json;
import tools.jackson.databind.JsonNode;

/** An acknowledged write of a number that a later reply lacks. It is found without knowing the workload's actions. */
public record MissingWrite(Operation<?> writer, long value) {
    /**
     * Finds the write that {@code reader} missed. That is the write of the evidence's value, if the reply lacks that
     * value. Otherwise it is the only number written so far, as in a shrunk run, if the reply is still blank. With
     * several candidates the result is empty, because a wrong guess would blame the wrong message.
     */
    public static Optional<MissingWrite> find(Evidence evidence, Operation<?> reader, List<Operation<?>> operations) {
        if (!reader.isOk()) {
            return Optional.empty();
        }
        // A number in the reader's own request, such as a key, is not something that it failed to see.
        Set<Long> asked = numbersIn(reader.invocation().action());
        Set<Long> seen = numbersIn(reader.action());
        seen.removeAll(asked);
        List<MissingWrite> missed = operations.stream()
                .filter(writer -> writer.isOk()
                        && writer.invocation().index() < reader.completion().index())
                .flatMap(writer -> numbersIn(writer.invocation().action()).stream()
                        .filter(number -> !asked.contains(number) && !seen.contains(number))
                        .map(number -> new MissingWrite(writer, number)))
                .toList();
        Set<Long> named = numbersIn(evidence.value());
        List<MissingWrite> ofEvidence =
                missed.stream().filter(write -> named.contains(write.value)).toList();
        boolean isBlank = seen.stream().allMatch(number -> number == 0);
        return only(ofEvidence).or(() -> isBlank ? only(missed) : Optional.empty());
    }

    private static Optional<MissingWrite> only(List<MissingWrite> candidates) {
        return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
    }

    private static Set<Long> numbersIn(Object value) {
        Set<Long> numbers = new HashSet<>();
        collect(Json.MAPPER.valueToTree(value), numbers);
        return numbers;
    }

    private static void collect(JsonNode json, Set<Long> numbers) {
        if (json.isIntegralNumber() && json.canConvertToLong()) {
            numbers.add(json.longValue());
        }
        json.forEach(child -> collect(child, numbers));
    }
}
