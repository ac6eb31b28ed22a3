package site;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import score.TunedNode;
import text.MarkupTable;

/** {@code book --knob}: repeats one run of a chapter's {@link Knob}, or makes all of them and writes their table. */
public final class KnobCommand {
    /** Shorter intervals make runs of millions of messages. */
    private static final int MIN_MILLIS = 10;

    private static final int MAX_MILLIS = 60_000;

    /** {@code knob.js} starts at the solution's value, which is in bold, and fills in the caption's command. */
    private static final String CAPTION = """
        // written by ./jbang book --knob %1$s, with %2$s
        .In a clone of the repository, repeat a row or try another value: `./jbang book --knob %1$s DESIGN MS`
        """;

    private final Path root;
    private final PrintWriter out;
    private final Checks checks;
    private final Knob knob;

    public KnobCommand(Path root, Checks checks, PrintWriter out, String chapter) throws IOException {
        this.root = root;
        this.out = out;
        this.checks = checks;
        this.knob = find(root, chapter);
    }

    private static Knob find(Path root, String chapter) throws IOException {
        List<Knob> knobs = Knob.all(root);
        List<String> chapters = knobs.stream().map(Knob::stage).toList();
        if (!chapters.contains(chapter)) {
            throw new Book.Refusal(chapter + " has no knob; choose one of " + String.join(", ", chapters));
        }
        return knobs.get(chapters.indexOf(chapter));
    }

    /** @param position a design and a number of milliseconds, or nothing for all positions */
    public void run(List<String> position) throws IOException {
        switch (position.size()) {
            case 0 -> writeTable();
            case 2 -> repeat(design(position.getFirst()), millis(position.getLast()));
            default ->
                throw new Book.Refusal("name a design and a value, as in: ./jbang book --knob %s %s %d"
                        .formatted(
                                knob.stage(),
                                knob.designs().getFirst().name(),
                                knob.values().getLast()));
        }
    }

    private Knob.Design design(String name) {
        List<String> names = knob.designs().stream().map(Knob.Design::name).toList();
        if (!names.contains(name)) {
            throw new Book.Refusal(
                    knob.stage() + " has no design " + name + "; choose one of " + String.join(", ", names));
        }
        return knob.designs().get(names.indexOf(name));
    }

    private int millis(String value) {
        int millis = value.matches("\\d{1,9}") ? Integer.parseInt(value) : -1;
        if (millis < MIN_MILLIS || millis > MAX_MILLIS) {
            throw new Book.Refusal("the %s is %s; give a whole number of milliseconds from %d to %d"
                    .formatted(knob.label(), value, MIN_MILLIS, MAX_MILLIS));
        }
        return millis;
    }

    private void repeat(Knob.Design design, int millis) throws IOException {
        KnobRun run = KnobRun.measure(root, checks, knob, design, millis);
        out.println("measured: " + design.location() + ", set to " + millis + " ms");
        run.figures().forEach((heading, value) -> out.println(heading + ": " + value));
        out.println("verdict: " + run.verdict());
    }

    private void writeTable() throws IOException {
        Knob.Design solution = knob.designs().getFirst();
        int solutionMillis = solution.duration(new TunedNode(root.resolve(solution.file())))
                .value()
                .intValue();
        KnobRun solutionRun = KnobRun.measure(root, checks, knob, solution, solutionMillis);
        List<String> headings = List.copyOf(solutionRun.figures().keySet());
        var rows = new ArrayList<List<String>>();
        for (Knob.Design design : knob.designs()) {
            for (int millis : knob.values()) {
                boolean isSolution = design.equals(solution) && millis == solutionMillis;
                KnobRun run = isSolution ? solutionRun : KnobRun.measure(root, checks, knob, design, millis);
                var cells = new ArrayList<String>();
                cells.add(design.name());
                cells.add(isSolution ? "*" + millis + "*" : String.valueOf(millis));
                headings.forEach(heading -> cells.add(run.figures().getOrDefault(heading, "")));
                cells.add(run.passes() ? run.verdict() : "_" + run.verdict() + "_");
                rows.add(cells);
            }
        }
        var header = new ArrayList<>(List.of("design", knob.label() + " (ms)"));
        header.addAll(headings);
        header.add("verdict");
        String attributes = ".knob-runs,caption=\"\",cols=\"<,%d*>,<\"".formatted(1 + headings.size());
        String table = CAPTION.formatted(knob.stage(), String.join(" ", knob.options()))
                + new MarkupTable(header, rows).asciiDoc(attributes);
        Files.writeString(root.resolve(knob.table()), table);
        Result result = knob.result();
        Result.moveIntoPages(root, List.of(result));
        out.println(result.shown(root).isPresent() ? result.page() : result.file());
    }
}
