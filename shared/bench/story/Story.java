package bench.story;

import bench.history.Operation;
import bench.story.facts.Words;
import bench.story.limits.Cost;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * A failure, told: the smallest run that shows it, the few things in it that matter, and why it happened. Only where a run broke
 * a limit of its stage is it the whole run.
 *
 * @param subject what failed: a stage or a file
 * @param anomaly its type
 * @param seed of the run that failed
 * @param shrunk what is left of that run; null where it is the whole
 * @param overrun the limit that the whole run broke; null where it was shrunk
 * @param events what happened, in order
 * @param cause the diagnosis' name; null where we know none
 * @param why the diagnosis in words
 * @param culprits what it speaks of, and the answers that are wrong, in order; empty where it was not shrunk
 * @param advice what to do about it, in general; null where we know none
 * @param replay the command that tells this story again
 */
public record Story(
        String subject,
        String anomaly,
        long seed,
        Shrunk shrunk,
        Overrun overrun,
        List<Line> events,
        String cause,
        String why,
        List<Culprit> culprits,
        String advice,
        String replay) {
    private static final int COLUMNS = 100;
    private static final int WIDEST_COLUMN = 32;
    private static final int SHORTEST_COLUMN = 16;
    private static final int TIME_AND_GAPS = 12; // what stands in a line before its third column, beside its second

    /**
     * What is left of a run.
     *
     * @param operations by kind, for example {@code 1 broadcast}; those of the final phase are not among them
     * @param faults likewise
     * @param seed of the shrunk run
     * @param runs how many it took to find
     * @param inPart whether more could perhaps be left out, and to try it would have taken too long
     */
    public record Shrunk(int nodes, List<String> operations, List<String> faults, long seed, int runs, boolean inPart) {
        private String words() {
            var words = new ArrayList<String>();
            words.add(nodes == 1 ? "1 node" : nodes + " nodes");
            words.addAll(operations);
            words.addAll(faults);
            return (inPart ? "partly shrunk to " : "shrunk to ") + String.join(", ", words);
        }
    }

    /**
     * A limit and what was measured instead.
     *
     * @param limit less than this is asked for
     * @param unit of both, as it stands after a number
     * @param costs of messages, the dearest types; empty where time is the limit
     */
    public record Overrun(double measured, double limit, String unit, List<Cost> costs) {
        private String words() {
            var number = String.format(Locale.ROOT, measured < 100 ? "%.1f" : "%.0f", measured);
            return number + " " + unit + ", the limit is " + Math.round(limit);
        }
    }

    /**
     * Something that happened.
     *
     * @param time since the run began, in words
     * @param timeMs the same as a number; null where it is no single moment
     * @param who who acts, and towards whom
     * @param what what is done
     * @param note what came of it; may be empty
     */
    public record Line(String time, Double timeMs, String who, String what, String note) {
        private static String withoutName(String words, String file) {
            return words.replace("(" + file + ":", "(line ");
        }

        /**
         * What a client did, as far as a history tells.
         *
         * @param key of which it is to tell, where it saw several; null for all
         */
        public static Line of(Operation<?> operation, Object key) {
            long nanos = operation.startNanos();
            var outcome = operation.isOk() ? "" : operation.isFailed() ? "failed" : "outcome unknown";
            return new Line(
                    Words.time(nanos),
                    nanos / 1e6,
                    operation.invocation().client(),
                    Words.did(operation, key),
                    outcome);
        }

        /** @param file the node's: a line that is too long does without its name */
        private String words(String format, String file) {
            var line = String.format(Locale.ROOT, format, time, who, what, note).stripTrailing();
            if (line.length() <= COLUMNS) return line;
            line = withoutName(line, file);
            if (line.length() <= COLUMNS) return line;
            int room = what.length() - (line.length() - COLUMNS); // where the note is to stay whole
            if (!note.isEmpty() && note.length() < what.length() && room > SHORTEST_COLUMN)
                return new Line(time, timeMs, who, what.substring(0, room - 1).stripTrailing() + "…", note)
                        .words(format, file);
            int place = line.endsWith(")") ? line.lastIndexOf(" (") : line.length(); // the last to be left out
            if (line.length() - place > COLUMNS / 2) place = line.length();
            return line.substring(0, COLUMNS - 1 - (line.length() - place)).stripTrailing() + "…"
                    + line.substring(place);
        }
    }

    /**
     * A message, or a change of what a node knows, as {@code --trace} has it.
     *
     * @param message its number; null for a change
     * @param timeMs when it set out or happened, since the run began
     * @param who the node, or from whom to whom
     */
    public record Culprit(Integer message, double timeMs, String who, String what) {}

    /** For a person, in at most fifteen lines of at most a hundred columns; only the command may be longer. */
    public List<String> words() {
        var words = new ArrayList<>(timeline());
        words.addAll(wrapped("  Why: " + why, "       "));
        if (advice != null) words.addAll(wrapped("  " + advice, "  "));
        words.add("  Replay: " + replay);
        return words;
    }

    /** Returns the headline and the events: the part of {@link #words} that comes before the diagnosis. */
    public List<String> timeline() {
        var words = new ArrayList<String>();
        var run = shrunk == null ? overrun.words() : shrunk.words();
        words.add(cut(subject + "  ✗ " + anomaly + ", seed " + seed + " (" + run + ")"));
        if (overrun != null) words.addAll(costs(overrun.costs));
        words.addAll(inColumns(events, subject.endsWith(".java") ? subject : subject + ".java"));
        return words;
    }

    /**
     * What happened, a line each, for a terminal.
     *
     * @param file the node's, whose name is left out where a line is too long
     */
    public static List<String> inColumns(List<Line> events, String file) {
        int who = widest(events, Line::who);
        int room = COLUMNS - TIME_AND_GAPS - who;
        var noted = events.stream().filter(line -> !line.note.isEmpty()).toList();
        int what = noted.stream() // so far to the left that every note that can fit does
                .filter(line -> line.what.length() + widthOfNote(line, file) < room)
                .mapToInt(line -> room - widthOfNote(line, file))
                .reduce(Math.min(WIDEST_COLUMN, widest(noted, Line::what)), Math::min);
        var format = "%8s  %-" + who + "s  %-" + what + "s  %s";
        return events.stream().map(line -> line.words(format, file)).toList();
    }

    private static int widthOfNote(Line line, String file) {
        return ("  " + Line.withoutName(line.note, file)).length();
    }

    private static List<String> costs(List<Cost> costs) {
        int width = costs.stream().mapToInt(cost -> cost.type().length()).max().orElse(1);
        return costs.stream()
                .map(cost -> String.format(
                        Locale.ROOT,
                        "%8.1f  %-" + width + "s %s",
                        cost.msgsPerOp(),
                        cost.type(),
                        Words.at(cost.place())))
                .map(String::stripTrailing)
                .toList();
    }

    private static int widest(List<Line> lines, Function<Line, String> column) {
        return lines.stream().map(column).mapToInt(String::length).max().orElse(0) + 1;
    }

    private static String cut(String line) {
        if (line.length() <= COLUMNS) return line;
        int comma = line.lastIndexOf(", ", COLUMNS - 4);
        return line.substring(0, comma > line.indexOf('(') ? comma + 2 : COLUMNS - 2) + "…)";
    }

    private static List<String> wrapped(String text, String indent) {
        var lines = new ArrayList<String>();
        var rest = text;
        while (rest.length() > COLUMNS) {
            int end = rest.lastIndexOf(' ', COLUMNS);
            if (end <= indent.length()) end = COLUMNS;
            lines.add(rest.substring(0, end).stripTrailing());
            rest = indent + rest.substring(end).strip();
        }
        lines.add(rest);
        return lines;
    }
}
