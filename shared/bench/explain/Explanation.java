package bench.explain;

import bench.explain.QuotedLines.Quote;
import bench.explain.finding.Overrun;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import sim.event.Place;

/**
 * Why a run failed. The result JSON has it under the key {@code story}, and {@link ExplanationText} lays it out for a
 * terminal.
 *
 * @param subject the stage or file that failed
 * @param anomaly the anomaly's type
 * @param seed of the run that failed
 * @param shrunk what remains of that run; null if the whole run is explained
 * @param overrun the limit that the run exceeded; null if it failed for another reason
 * @param events the trace. If it is not whole, its last line has no {@code timeMs} and says what is left out.
 * @param problem the checker's description of the anomaly in the explained run
 * @param cause the name of the general pattern; null unless the evidence confirms one
 * @param why the facts that the run shows, one per line. Indented lines are a table of fields. A leading {@code Seen:}
 *     becomes the {@link #heading}.
 * @param experiments the results of re-runs, one sentence each
 * @param culprits the messages and state changes that a diagram highlights, in order
 * @param quotes the user's own source lines that a {@code Why} mentions, or only the suspect line
 * @param advice a repair that the run shows to be missing, or the usual causes of such a failure; may be null
 * @param replay the command that repeats the run
 */
public record Explanation(
        String subject,
        String anomaly,
        long seed,
        Shrunk shrunk,
        Overrun overrun,
        List<Line> events,
        String problem,
        String cause,
        String why,
        List<String> experiments,
        List<Culprit> culprits,
        @JsonIgnore List<Quote> quotes,
        String advice,
        String replay) {
    static final String SEEN = "Seen: ";

    /**
     * What remains of a run after shrinking.
     *
     * @param operations by kind, such as {@code 1 broadcast}, without those of the final phase
     * @param faults by kind, such as {@code 1 partition}
     * @param seed of the shrunk run
     * @param runs how many runs the shrinking took
     * @param inPart whether shrinking stopped early to save time
     */
    public record Shrunk(
            int nodes, List<String> operations, List<String> faults, long seed, int runs, boolean inPart) {}

    /**
     * A row of the trace.
     *
     * @param time since the run began, in words
     * @param timeMs the same as a number; null if the line is not about a single moment
     * @param who the actor, or the sender and the receiver
     * @param what the message or the action
     * @param note its result; may be empty
     * @param event the index, in the run's trace, of the event that the diagnosis marks in this row; otherwise null
     */
    public record Line(
            String time,
            Double timeMs,
            String who,
            String what,
            String note,
            @JsonIgnore Integer event) {
        public Line(String time, Double timeMs, String who, String what, String note) {
            this(time, timeMs, who, what, note, null);
        }

        @JsonProperty("marked")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        public boolean isMarked() {
            return event != null;
        }
    }

    /**
     * A message or a state change, as {@code --trace} shows it.
     *
     * @param message the message's number; null for a state change
     * @param timeMs since the run began
     * @param who the node, or the sender and the receiver
     * @param event its index in the run's trace
     */
    public record Culprit(
            Integer message,
            double timeMs,
            String who,
            String what,
            @JsonIgnore int event) {}

    /** Returns {@code Why} if the facts show a step that decided, and {@code Seen} if they only describe the run. */
    @JsonProperty
    public String heading() {
        return why.startsWith(SEEN) ? "Seen" : "Why";
    }

    @Override
    public String why() {
        return why.replaceFirst("^" + SEEN, "");
    }

    /** Returns the places of the quotes. */
    @JsonProperty
    public List<Place> lines() {
        return quotes.stream().map(Quote::place).toList();
    }
}
