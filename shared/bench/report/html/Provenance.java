package bench.report.html;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.List;
import java.util.Map;

/**
 * The part of {@link RunData} that says where each value came from. {@code page/provenance.js} reads it.
 *
 * @param bodies the step of each message, by the message's index
 */
record Provenance(List<Entry> steps, Map<Integer, Integer> bodies, List<FieldWrite> writes) {
    /**
     * A recorded step. In a long run, a link to a step that the page lacks is {@link RunData#NONE}.
     *
     * @param label a text: its expression, or what it wrote to
     * @param value a text, or {@link RunData#NONE} for a branch or a call
     * @param event the latest event before it
     * @param source at most one step, whose value it passed on
     * @param control at most one step: the branch or the message that led to it
     */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Entry(
            String kind,
            int label,
            int value,
            String node,
            int place,
            int event,
            List<Integer> source,
            List<Integer> operands,
            List<Integer> parts,
            List<Integer> control) {}

    /** @param node empty for a field that every node's constructor sets */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record FieldWrite(String node, String field, int event, int step) {}
}
