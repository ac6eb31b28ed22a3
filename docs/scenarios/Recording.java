package scenarios;

import com.fasterxml.jackson.annotation.JsonRawValue;
import java.util.List;
import java.util.Optional;

/** The two runs of a scenario, as {@code docs/theme/scenario.js} reads them. */
public record Recording(long seed, List<String> fields, List<Run> runs) {
    /** @param data the JSON that the cluster view reads */
    public record Run(
            String label,
            String file,
            List<Step> steps,
            @JsonRawValue String data) {}

    /**
     * @param action says what the script does
     * @param outcome says how the nodes respond
     * @param from in microseconds, as is {@code until}
     */
    public record Step(String action, String outcome, long from, long until, Optional<Question> question) {}

    /** What the reader is asked before a step, and the answer in this run. */
    public record Question(String text, boolean isYes) {}
}
