package bench.story;

import bench.checker.txn.MicroOp;
import bench.explain.Explanation.Line;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Facts.Thrown;
import bench.story.facts.Words;
import bench.trace.Event;
import bench.world.faults.Act;
import bench.world.faults.Cut;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts in order what a story shows: the operations that the anomaly rests on, and what the diagnosis speaks of. */
final class Narrator {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int FEW = 3;

    private final Account account;
    private final Clues clues;
    private final Set<Integer> cited;
    private final Set<Integer> shown;
    private final List<Deed> evidence;
    private final Set<Integer> faults;
    private final TreeMap<Integer, Line> lines = new TreeMap<>(); // by position
    private final Set<Change> told = new HashSet<>();

    /** @param cited places in the trace */
    Narrator(Account account, Set<Integer> cited) {
        this.account = account;
        this.clues = new Clues(account);
        this.evidence = account.evidence();
        this.cited = cited;
        this.shown = new TreeSet<>(cited);
        evidence.forEach(deed -> shown.add(deed.position()));
        this.faults = faults();
        shown.addAll(faults);
        addDeedsBehind();
    }

    /** What the run would not fail without, where that is little: what befell messages and nodes, the first message of a cut. */
    private Set<Integer> faults() {
        int end = evidence.stream().mapToInt(Deed::endPosition).max().orElse(Integer.MAX_VALUE);
        var faults = new TreeSet<Integer>();
        for (int position = 0; position < Math.min(end, account.events().size()); position++)
            if (account.events().get(position) instanceof Event.Began(long time, Act act)
                    && !(act.effect() instanceof Cut)) faults.add(position);
        var cuts = new HashSet<Act>();
        for (var loss : account.losses()) if (shown.contains(loss.letter().position())) cuts.add(loss.act());
        for (var letter : account.letters()) {
            if (!letter.isBetweenServers() || letter.position() > end) continue;
            boolean isFirstOfCut = account.lossOf(letter)
                    .filter(loss -> loss.act().effect() instanceof Cut && cuts.add(loss.act()))
                    .isPresent();
            boolean isFirstMishap = account.mishapOf(letter).isPresent()
                    && account.repetitions(letter).getFirst().equals(letter);
            if (isFirstOfCut || isFirstMishap) faults.add(letter.position());
        }
        return faults.size() <= FEW ? faults : Set.of();
    }

    /** The operations that led to what is shown. */
    private void addDeedsBehind() {
        var tasks = new HashSet<Task>();
        for (var letter : account.letters())
            if (shown.contains(letter.position()) && letter.task() != null) tasks.add(letter.task());
        for (var change : account.changes()) if (shown.contains(change.position())) tasks.add(change.task());
        for (var task : tasks) account.deedOf(task).ifPresent(deed -> shown.add(deed.position()));
        var telling = account.deeds().stream()
                .filter(deed -> isOfOneOrder() || Clues.writes(deed))
                .toList();
        if (telling.size() <= (isOfOneOrder() ? 2 * FEW : FEW)) telling.forEach(deed -> shown.add(deed.position()));
    }

    /** Then reads are what rules other orders out. */
    private boolean isOfOneOrder() {
        return account.anomaly().type().equals("nonlinearizable");
    }

    /** @param most how many lines; those in the middle are left out where there are more */
    List<Line> tell(int most) {
        for (var letter : account.letters())
            if (letter.isBetweenServers() && shown.contains(letter.position())) letter(letter);
        for (var deed : account.deeds()) if (shown.contains(deed.position())) deed(deed);
        for (var change : account.changes())
            if (shown.contains(change.position()) && !told.contains(change))
                put(change.position(), change.nanos(), change.node(), words(change), "");
        for (var thrown : account.thrown()) if (shown.contains(thrown.position())) thrown(thrown);
        acts();
        return abridged(most);
    }

    /**
     * Leaves out the ends of faults, then those nearest to the middle, but what a node got to know only after all others; then
     * what the anomaly rests on, and the faults themselves. What clients were told goes last: it contradicts itself.
     */
    private List<Line> abridged(int most) {
        if (lines.size() > most)
            lines.keySet().removeIf(position -> account.events().get(position) instanceof Event.Over);
        var all = List.copyOf(lines.keySet());
        var needed = new HashSet<>(faults);
        var proof = proof();
        proof.forEach(deed -> needed.add(deed.position()));
        account.losses().forEach(loss -> needed.add(loss.letter().position()));
        account.thrown().forEach(thrown -> needed.add(thrown.position()));
        var answers = proof.stream()
                .filter(Narrator::isToldSomething)
                .map(this::lineOfAnswer)
                .collect(Collectors.toSet());
        var dispensable = IntStream.range(0, all.size())
                .boxed()
                .sorted(Comparator.<Integer, Boolean>comparing(i -> answers.contains(all.get(i)))
                        .thenComparing(i -> needed.contains(all.get(i)))
                        .thenComparing(i -> cited.contains(all.get(i)))
                        .thenComparing(i -> isCitedChange(all.get(i)))
                        .thenComparing(i -> Math.abs(2 * i - all.size())))
                .toList();
        int count = Math.max(0, all.size() - most);
        while (withGaps(Set.copyOf(dispensable.subList(0, count))).size() > most) count++;
        var leftOut = new HashSet<>(dispensable.subList(0, count));
        int size = withGaps(leftOut).size();
        for (int last : dispensable.subList(0, count).reversed()) { // to say that one is missing takes a line too
            int longer = (leftOut.contains(last - 1) ? 1 : 0) + (leftOut.contains(last + 1) ? 1 : 0);
            if (size + longer > most) continue;
            leftOut.remove(last);
            size += longer;
        }
        return withGaps(leftOut);
    }

    /** What the anomaly rests on. Where no order fits, that is also what clients did while the cause was at work. */
    private List<Deed> proof() {
        if (!isOfOneOrder() || cited.isEmpty()) return evidence;
        int first = Collections.min(cited);
        int last = Collections.max(cited);
        return account.deeds().stream()
                .filter(deed -> evidence.contains(deed)
                        ? deed.position() >= first || !deed.operation().isRefused()
                        : deed.isOk() && deed.position() > first && deed.position() < last)
                .toList();
    }

    /** Whether its client was told more than that it was done. */
    private static boolean isToldSomething(Deed deed) {
        return !deed.isOk() || !Clues.writes(deed) || Clues.steps(deed).stream().anyMatch(MicroOp::isRead);
    }

    /** Where the answer to {@code deed} is told: on a line of its own, or on the one where it begins. */
    private int lineOfAnswer(Deed deed) {
        return account.requests(deed).stream()
                .flatMap(request -> account.answerTo(request).stream())
                .map(Letter::position)
                .filter(lines::containsKey)
                .findFirst()
                .orElse(deed.position());
    }

    /** Whether the diagnosis speaks of it, and no message that is shown tells it. */
    private boolean isCitedChange(int position) {
        return cited.contains(position) && account.events().get(position) instanceof Event.Changed;
    }

    /** All lines without some, by their places among them, and how many are missing where. */
    private List<Line> withGaps(Set<Integer> leftOut) {
        var shown = new ArrayList<Line>();
        int missing = 0;
        int place = 0;
        for (var line : lines.values()) {
            if (leftOut.contains(place++)) {
                missing++;
                continue;
            }
            if (missing > 0) shown.add(more(missing));
            missing = 0;
            shown.add(line);
        }
        if (missing > 0) shown.add(more(missing));
        return shown;
    }

    private static Line more(int lines) {
        return new Line("...", null, "", lines + (lines == 1 ? " more event" : " more events"), "");
    }

    private static String words(Change change) {
        return Words.change(change) + Words.at(change.place());
    }

    private void thrown(Thrown thrown) {
        long nanos = account.events().get(thrown.position()).timeNanos();
        put(thrown.position(), nanos, thrown.task().node(), "throws " + thrown.name() + account.at(thrown.task()), "");
    }

    // ---- messages ----

    private void letter(Letter letter) {
        var earlier = account.repetitions(letter).stream()
                .filter(other -> shown.contains(other.position()) && other.position() < letter.position())
                .toList();
        boolean lost = account.lossOf(letter).isPresent()
                && earlier.stream().allMatch(other -> isAttemptBefore(other, letter));
        if (lost && earlier.size() == 1) retries(letter);
        else if (!lost || earlier.isEmpty())
            put(
                    letter.position(),
                    letter.nanos(),
                    letter.src() + " -> " + letter.dest(),
                    Words.content(letter.body()),
                    note(letter));
    }

    /** Whether {@code letter} may be another attempt: {@code earlier} was lost, and its sender has not crashed since. */
    private boolean isAttemptBefore(Letter earlier, Letter letter) {
        return account.lossOf(earlier).isPresent()
                && account.crashOf(earlier.src(), earlier.position())
                        .filter(crash -> crash < letter.position())
                        .isEmpty();
    }

    /** One line for the second time and all others that were lost too. */
    private void retries(Letter second) {
        int crash = account.crashOf(second.src(), second.position()).orElse(Integer.MAX_VALUE);
        var all = account.repetitions(second).stream()
                .filter(letter -> letter.position() < crash)
                .toList();
        var last = all.getLast();
        var times = all.size() == 2 ? "once, at " : all.size() - 1 + " times, last at ";
        var words = "retries " + times + Words.time(account.sinceStart(last.nanos())) + Words.at(last.place());
        lines.put(second.position(), new Line("...", null, second.src(), words, ""));
    }

    private String note(Letter letter) {
        var loss = account.lossOf(letter);
        if (loss.isPresent()) return Words.fate(loss.get());
        var notes = new ArrayList<String>();
        account.mishapOf(letter).ifPresent(act -> notes.add(Words.act(act)));
        for (var arrival : account.arrivalsOf(letter))
            for (var effect : effects(arrival.task())) notes.add(letter.dest() + "'s " + effect);
        var answer = account.answerTo(letter).filter(reply -> !shown.contains(reply.position()));
        if (notes.isEmpty() && answer.isPresent())
            notes.add(answer.get().src() + " replies "
                    + Words.answer(answer.get().body())
                    + (account.gaveUp(letter).isEmpty()
                            ? ""
                            : " too late, at "
                                    + Words.time(account.sinceStart(answer.get().nanos()))));
        return String.join("; ", notes);
    }

    /** What a task changed at once, of that which is shown: a field that it changed more than once, from first to last. */
    private List<String> effects(Task task) {
        var effects = new LinkedHashMap<String, Change>(); // by field
        for (var change : account.changesBy(task))
            if (shown.contains(change.position()) && change.nanos() == task.nanos() && told.add(change))
                effects.merge(change.field(), change, Change::then);
        return effects.values().stream().map(Narrator::words).toList();
    }

    // ---- operations ----

    private void deed(Deed deed) {
        var requests = account.requests(deed);
        var link = deed.client() + " -> " + deed.server();
        if (requests.isEmpty()) {
            if (!evidence.contains(deed)) return; // no node heard of it
            put(deed.position(), deed.nanos(), link, Words.did(deed.operation()), "");
            return;
        }
        var request = requests.getFirst();
        var what = Words.content(clues.excerpt(request));
        var notes = new ArrayList<String>();
        for (var arrival : account.arrivalsOf(request)) notes.addAll(effects(arrival.task()));
        requests.stream().skip(1).forEach(this::laterRequest);
        var answer = account.answerTo(request);
        if (answer.isEmpty()) {
            notes.add("no reply");
        } else if (isSoon(deed, answer.get())) {
            if (isSameTxn(request, answer.get()))
                what = "txn " + Words.answer(answer.get().body());
            else if (notes.isEmpty()
                    || evidence.contains(deed)
                    || cited.contains(deed.position())
                    || Words.isError(answer.get().body()))
                notes.add(
                        Clues.writes(deed) ? notes.size() : 0,
                        deed.server() + " replies " + Words.answer(clues.excerpt(answer.get())) + remark(deed));
        } else {
            put(
                    answer.get().position(),
                    answer.get().nanos(),
                    deed.server() + " -> " + deed.client(),
                    Words.content(clues.excerpt(answer.get())) + remark(deed),
                    "");
        }
        put(deed.position(), deed.nanos(), link, what, String.join("; ", notes));
    }

    /** Whether the answer repeats what was asked, with what was read. */
    private static boolean isSameTxn(Letter request, Letter answer) {
        return answer.body().has("txn")
                && answer.body().get("txn").size() == request.body().path("txn").size();
    }

    /** What a client asks for after the first answer, as to commit what it has polled, where that led to what is shown. */
    private void laterRequest(Letter request) {
        var effects = account.arrivalsOf(request).stream()
                .flatMap(arrival -> effects(arrival.task()).stream())
                .toList();
        boolean isCommitInQuestion = account.anomaly().type().equals("committed-offset-backwards")
                && request.body().path("type").asString("").equals("commit_offsets");
        if (!effects.isEmpty() || cited.contains(request.position()) || isCommitInQuestion)
            put(
                    request.position(),
                    request.nanos(),
                    request.src() + " -> " + request.dest(),
                    Words.content(clues.excerpt(request)),
                    String.join("; ", effects));
    }

    /** Whether nothing that is shown comes between a request and its answer, or the handler did not await. */
    private boolean isSoon(Deed deed, Letter answer) {
        boolean atOnce = answer.task() != null && answer.task().nanos() == answer.nanos();
        return atOnce
                || lines.subMap(deed.position(), answer.position()).isEmpty()
                        && account.deeds().stream()
                                .noneMatch(other -> shown.contains(other.position())
                                        && other.position() > deed.position()
                                        && other.position() < answer.position());
    }

    /** What is wrong with the last operation that the anomaly rests on. */
    private String remark(Deed deed) {
        if (evidence.isEmpty() || !deed.equals(evidence.getLast())) return "";
        var anomaly = account.anomaly();
        return switch (anomaly.type()) {
            case "lost" ->
                ": " + Words.json(anomaly.evidence().value())
                        + (Clues.written(evidence.getFirst(), null).isEmpty()
                                ? " was read earlier"
                                : " was acknowledged")
                        + " but is missing";
            case "wrong final read" -> anomaly.text().replaceFirst("^[^;]*;", ":");
            case "nonlinearizable" -> ", which is not linearizable";
            default -> "";
        };
    }

    // ---- faults ----

    /** What is cited of them, and the end of what lost a message that is shown. */
    private void acts() {
        if (lines.isEmpty()) return;
        var acts = new HashSet<Act>();
        for (var loss : account.losses()) if (shown.contains(loss.letter().position())) acts.add(loss.act());
        for (var act : citedActs().values()) acts.add(act);
        citedActs()
                .forEach((position, act) ->
                        put(position, account.events().get(position).timeNanos(), "", Words.act(act), ""));
        int last = Collections.max(lines.keySet());
        for (int position = 0; position < last; position++)
            if (account.events().get(position) instanceof Event.Over(long time, Act act) && acts.contains(act))
                put(position, time, "", Words.over(act), "");
    }

    private Map<Integer, Act> citedActs() {
        var acts = new TreeMap<Integer, Act>();
        for (int position : shown)
            if (account.events().get(position) instanceof Event.Began(long time, Act act)) acts.put(position, act);
        return acts;
    }

    private void put(int position, long nanos, String who, String what, String note) {
        long since = account.sinceStart(nanos);
        lines.put(position, new Line(Words.time(since), since / NANOS_PER_MILLI, who, what, note));
    }
}
