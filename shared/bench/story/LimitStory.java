package bench.story;

import bench.checker.Anomaly;
import bench.checker.set.SetAction;
import bench.checker.set.SetChecker;
import bench.explain.Explanation;
import bench.explain.Explanation.Line;
import bench.explain.finding.Overrun;
import bench.history.History;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Script;
import bench.run.Script.Cue;
import bench.run.Trial;
import bench.story.cause.Diagnosis;
import bench.story.facts.Account;
import bench.story.facts.Words;
import bench.story.limits.Hop;
import bench.story.limits.Spending;
import bench.story.limits.Spread;
import bench.story.limits.Way;
import bench.trace.Trace;
import bench.workload.Recognisable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Tells why a run that is right broke a limit of its stage. A smaller run would not break it, so it is told of as a whole: where
 * its messages went, or the way of the value that took too long.
 */
final class LimitStory {
    private static final Set<String> TYPES = Set.of(Limits.TOO_MANY_MESSAGES, Limits.TOO_SLOW);
    private static final int MOST_TYPES = 5;
    private static final int MOST_HOPS = 5;
    private static final int HOPS_OF_AN_END = 2; // of the way, where it has more
    private static final double NANOS_PER_MILLI = 1e6;

    private static final Diagnosis NOTHING_STANDS_OUT = new Diagnosis(
            null,
            "no known kind of waste accounts for many of the messages. The table shows the most frequent types.",
            null);

    private static final Diagnosis HIDDEN = new Diagnosis(
            null, "the cause is unknown: the nodes encode the broadcast values, so the judge cannot trace them.", null);

    private static final Diagnosis UNKNOWN = new Diagnosis(
            null, "the cause is unknown: the judge found no message that carried the value to the late node.", null);

    private final String subject;
    private final Failure failure;
    private final Anomaly anomaly;
    private final History<?> history;
    private final Account account;
    private final Spread spread;
    private final String replay;

    private LimitStory(String subject, Failure failure, History<?> history, Trace trace, String replay) {
        this.subject = subject;
        this.failure = failure;
        this.anomaly = failure.outcome().gravest();
        this.history = history;
        this.account = new Account(anomaly, history, trace);
        this.spread = new Spread(account);
        this.replay = replay;
    }

    static boolean isOf(String type) {
        return TYPES.contains(type);
    }

    /** The same run, with values that no count is likely to be. */
    static Trial recognisable(Failure failure) {
        var trial = failure.trial();
        var script = Script.of(failure.outcome().history(), trial.options());
        return trial.with(new Script(script.cues().stream()
                .map(cue -> new Cue(cue.timeNanos(), cue.thread(), Recognisable.amongMany(cue.action())))
                .toList()));
    }

    /**
     * @param subject what failed, for the headline
     * @param failure the run that broke a limit
     * @param history of the same run with {@linkplain #recognisable recognisable} values
     * @param trace of that one; the nodes' states need not be in it
     * @param replay the command that tells the story again
     */
    static Explanation tell(String subject, Failure failure, History<?> history, Trace trace, String replay) {
        var story = new LimitStory(subject, failure, history, trace, replay);
        return story.anomaly.type().equals(Limits.TOO_SLOW) ? story.ofTime() : story.ofMessages();
    }

    private Explanation ofMessages() {
        var limits = failure.trial().limits();
        var stats = failure.outcome().stats();
        var spending = new Spending(account, spread, stats.invocations(), limits.medianMillis());
        var costs = spending.costs();
        return story(
                new Overrun(
                        (double) stats.serverMessages() / stats.invocations(),
                        limits.serverMessagesPerOp(),
                        "per operation",
                        costs.subList(0, Math.min(MOST_TYPES, costs.size()))),
                List.of(),
                spread.isPlain() ? spending.cause().orElse(NOTHING_STANDS_OUT) : HIDDEN);
    }

    private Explanation ofTime() {
        var limits = failure.trial().limits();
        var latency = failure.outcome().opinion().findings().stableLatencyMillis();
        boolean isMedian = limits.medianMillis() != null && latency.p50() >= limits.medianMillis();
        @SuppressWarnings("unchecked") // no other workload has such limits
        var latencies = SetChecker.latencies((History<SetAction>) history);
        var typical = latencies.get(isMedian ? latencies.size() / 2 : latencies.size() - 1);
        var way = Way.of(account, spread, typical);
        var role = isMedian ? "a typical value" : "the slowest value";
        return story(
                new Overrun(
                        isMedian ? latency.p50() : latency.max(),
                        isMedian ? limits.medianMillis() : limits.maxMillis(),
                        isMedian ? "ms median" : "ms max",
                        List.of()),
                way.map(this::lines).orElse(List.of()),
                way.map(one -> one.cause(role)).orElse(spread.isPlain() ? UNKNOWN : HIDDEN));
    }

    private Explanation story(Overrun overrun, List<Line> lines, Diagnosis diagnosis) {
        return new Explanation(
                subject,
                anomaly.type(),
                failure.seed(),
                null,
                overrun,
                lines,
                diagnosis.cause(),
                diagnosis.why(),
                List.of(),
                List.of(),
                List.of(),
                diagnosis.advice(),
                replay);
    }

    private List<Line> lines(Way way) {
        var value = Words.json(way.value());
        var lines = new ArrayList<Line>();
        var broadcast = way.broadcast();
        lines.add(line(broadcast.nanos(), broadcast.client() + " -> " + broadcast.server(), "broadcast " + value, ""));
        for (var hop : shown(way.hops())) lines.add(line(hop, value));
        int more = way.hops().size() - shown(way.hops()).size();
        if (more > 0)
            lines.add(
                    1 + HOPS_OF_AN_END, new Line("...", null, "", more + (more == 1 ? " more hop" : " more hops"), ""));
        var read = way.read();
        var miss = line(
                read.nanos(),
                read.client() + " -> " + read.server(),
                "read",
                read.server() + " does not have " + value + " yet");
        boolean isBeforeLast = !way.hops().isEmpty()
                && read.nanos() < way.hops().getLast().letter().nanos();
        lines.add(lines.size() - (isBeforeLast ? 1 : 0), miss);
        return lines;
    }

    /** The first and the last, where there are many. */
    private static List<Hop> shown(List<Hop> hops) {
        if (hops.size() <= MOST_HOPS) return hops;
        var shown = new ArrayList<>(hops.subList(0, HOPS_OF_AN_END));
        shown.addAll(hops.subList(hops.size() - HOPS_OF_AN_END, hops.size()));
        return shown;
    }

    private Line line(Hop hop, String value) {
        var letter = hop.letter();
        var held = hop.heldNanos() < NANOS_PER_MILLI
                ? "forwarded immediately"
                : letter.src() + " held " + value + " for " + Words.time(hop.heldNanos());
        var type = letter.type();
        return line(letter.nanos(), letter.src() + " -> " + letter.dest(), type, held + Words.at(hop.place()));
    }

    private Line line(long nanos, String who, String what, String note) {
        long since = account.sinceStart(nanos);
        return new Line(Words.time(since), since / NANOS_PER_MILLI, who, what, note);
    }
}
