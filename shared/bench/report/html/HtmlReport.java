package bench.report.html;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.explain.Explanation;
import bench.report.StrictnessNote;
import bench.run.Outcome;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.support.Repository;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import sim.event.Event;
import sim.event.Trace;
import text.Durations;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes the report of a run: one HTML page that needs no other file and no network. */
public final class HtmlReport {
    /** A browser parses this much text in well under a second. */
    private static final long TEXT_BUDGET_CHARS = 16_000_000;

    /** Escaping keeps a node's unpaired surrogates, which UTF-8 cannot encode. */
    private static final JsonMapper MAPPER =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    private HtmlReport() {}

    /** Writes the page, and leaves {@code out} open. */
    public static void write(ReportedRun run, OutputStream out) throws IOException {
        List<Event> trace = run.trace().map(Trace::events).orElse(List.of());
        String data = data(run, EventEncoder.startNanos(run.outcome().history(), trace));
        Optional<ReportPage> bundled = ReportPage.bundled();
        ReportPage page = bundled.isPresent() ? bundled.get() : ReportPage.load(Repository.root());
        out.write(page.with(data).getBytes(UTF_8));
    }

    /** Returns the JSON that the cluster view reads, for a run without a workload. Its times are the trace's. */
    public static String data(Trace trace) {
        return data(ReportedRun.of("", "", Outcome.withoutWorkload(0, List.of(), List.of()), Optional.of(trace)), 0);
    }

    /** Returns the JSON that the cluster view reads, with times that count from {@code startNanos} of the trace. */
    public static String data(ReportedRun run, long startNanos) {
        return MAPPER.writeValueAsString(encode(run, startNanos));
    }

    private static RunData encode(ReportedRun run, long startNanos) {
        Outcome outcome = run.outcome();
        Trace trace = run.trace().orElseGet(Trace::new);
        var pool = new Pool<String>();
        var operations = new Operations(outcome.history(), pool);
        var events = new EventEncoder(outcome.history(), trace, startNanos, operations, pool);
        List<RunData.InitialField> initialFields = events.initialFields(trace);
        List<RunData.Timer> timers = events.timers(trace);
        Optional<Provenance> provenance = run.recording()
                .map(recording -> new ProvenanceEncoder(recording, trace.events(), events, pool)
                        .encode(run.explanation().orElseThrow().culprits()));
        OptionalInt maxLength = TextBudget.maxLength(pool.values(), TEXT_BUDGET_CHARS);
        List<String> texts = pool.values().stream()
                .map(text -> TextBudget.cut(text, maxLength.orElse(Integer.MAX_VALUE)))
                .toList();
        return new RunData(
                ReportPage.DATA_VERSION,
                run.subject(),
                verdict(outcome),
                Long.toString(run.explanation().map(Explanation::seed).orElse(outcome.seed())),
                run.replay(),
                notes(run, startNanos, maxLength),
                outcome.anomalies().stream()
                        .map(anomaly -> problem(anomaly, operations))
                        .toList(),
                run.explanation().map(new ExplanationEncoder(events)::encode).orElse(null),
                Stream.of(RunData.Kind.values()).map(Enum::name).toList(),
                events.endpoints(),
                events.steps(),
                events.messages(),
                operations.all(),
                events.faults(),
                initialFields,
                events.changes(),
                timers,
                events.labels(),
                events.places(),
                run.sources().stream().map(HtmlReport::source).toList(),
                run.trace().isEmpty() ? outcome.log() : List.of(),
                provenance.orElse(null),
                texts);
    }

    private static String verdict(Outcome outcome) {
        return outcome.verdict().name().toLowerCase(Locale.ROOT);
    }

    private static List<String> notes(ReportedRun run, long startNanos, OptionalInt maxTextLength) {
        var notes = new ArrayList<>(run.notes());
        StrictnessNote.of(verdict(run.outcome()), run.outcome().anomalies(), "Maelstrom")
                .ifPresent(notes::add);
        if (run.outcome().verdict() == Verdict.VACUOUS) {
            notes.add("This run is vacuous: " + run.outcome().opinion().vacuous() + ".");
        }
        run.outcome().opinion().remarks().forEach(remark -> notes.add("In this run, " + remark + "."));
        if (run.trace().isEmpty()) {
            notes.add("The judge did not see this run's messages, so this page shows only the clients' operations.");
        } else if (!run.trace().get().isComplete()) {
            notes.add("The trace reached its size limit, so the end of this run shows only the clients' operations.");
        }
        run.trace().stream()
                .flatMap(trace -> trace.events().stream())
                .filter(Event.Unseen.class::isInstance)
                .findFirst()
                .ifPresent(end -> notes.add("The nodes' state was too large to record throughout, so this page has it"
                        + " only for the first " + Durations.rounded(Math.max(0, end.timeNanos() - startNanos))
                        + ". A run with a lower --rate records it for longer."));
        maxTextLength.ifPresent(length -> notes.add(String.format(
                Locale.ROOT,
                "To keep this page small, message bodies and other texts are cut after %,d characters. The value"
                        + " filter cannot find what was cut.",
                length)));
        return notes;
    }

    private static RunData.Problem problem(Anomaly anomaly, Operations operations) {
        Evidence evidence = anomaly.evidence();
        List<Integer> witnesses = evidence.allLines().stream()
                .map(operations::ofLine)
                .filter(operation -> operation != RunData.NONE)
                .distinct()
                .toList();
        if (!evidence.context().isEmpty()) {
            witnesses = witnesses.stream().sorted().toList();
        }
        boolean fails = anomaly.severity() == Anomaly.Severity.FAILS;
        return new RunData.Problem(anomaly.type(), anomaly.count(), anomaly.text(), fails, witnesses, evidence.cycle());
    }

    private static RunData.Source source(NodeSource source) {
        return new RunData.Source(
                String.valueOf(source.file().getFileName()),
                source.text().lines().toList());
    }
}
