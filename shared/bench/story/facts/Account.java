package bench.story.facts;

import bench.checker.Anomaly;
import bench.history.History;
import bench.story.facts.Facts.Arrival;
import bench.story.facts.Facts.Await;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Loss;
import bench.story.facts.Facts.Task;
import bench.story.facts.Facts.Thrown;
import bench.trace.Event;
import bench.trace.Place;
import bench.trace.Trace;
import bench.trace.Undisturbed;
import bench.world.faults.Act;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What happened in a run that was seen, and what it has to do with an anomaly: the trace, put in order for questions. */
public final class Account {
    private final Anomaly anomaly;
    private final History<?> history;
    private final Trace trace;
    private final boolean isMinimal;
    private final Reading read;
    private final List<Deed> evidence;
    private final Total total;
    private final Written written;
    private final Map<Deed, List<Letter>> questions;
    private final long startNanos;

    /**
     * @param anomaly what is to be explained
     * @param trace of the run that shows it
     */
    public Account(Anomaly anomaly, History<?> history, Trace trace) {
        this(anomaly, history, trace, false);
    }

    /** @param isMinimal whether the run was tried without each operation and each fault, and did not fail then */
    public Account(Anomaly anomaly, History<?> history, Trace trace, boolean isMinimal) {
        this(anomaly, history, trace, isMinimal, Set.of());
    }

    /** @param hidden positions of what is not to be spoken of */
    private Account(Anomaly anomaly, History<?> history, Trace trace, boolean isMinimal, Set<Integer> hidden) {
        this.anomaly = anomaly;
        this.history = history;
        this.trace = trace;
        this.isMinimal = isMinimal;
        this.read = new Reading(history, trace.events(), hidden);
        this.evidence = Grounds.of(anomaly, read.deeds, read.requestsByDeed.keySet(), Undisturbed.in(trace.events()));
        this.total = Total.of(read.deeds);
        this.written = Written.of(read.deeds, read.letters);
        this.questions = read.letters.stream()
                .filter(letter -> letter.isBetweenServers() && !letter.isAnswer() && letter.task() != null)
                .filter(letter -> deedOf(letter.task()).isPresent())
                .collect(Collectors.groupingBy(letter -> deedOf(letter.task()).orElseThrow()));
        this.startNanos = read.deeds.isEmpty()
                ? 0
                : read.deeds.getFirst().nanos()
                        - read.deeds.getFirst().operation().invocation().timeNanos();
    }

    /**
     * The same without what has nothing to do with clients.
     *
     * @param idle a run in which they did nothing, and all else was the same
     */
    public Account without(Account idle) {
        return new Account(anomaly, history, trace, isMinimal, Background.of(this, idle));
    }

    // ---- what there was ----

    public Anomaly anomaly() {
        return anomaly;
    }

    /** Whether every operation and fault has a part in the anomaly; where not, a rule has to show that of what it blames. */
    public boolean isMinimal() {
        return isMinimal;
    }

    /** Whether changes were looked for; where not, a rule must not take it for a fact that there was none. */
    public boolean looksIntoNodes() {
        return trace.looksIntoNodes();
    }

    public List<Event> events() {
        return trace.events();
    }

    public List<Letter> letters() {
        return read.letters;
    }

    public List<Loss> losses() {
        return read.losses;
    }

    public List<Change> changes() {
        return read.changes;
    }

    /** Tasks that ended by an exception which no request asked for. */
    public List<Thrown> thrown() {
        return read.thrown;
    }

    /** Whether {@code task} ended because a request of its own was not answered, or refused, and nobody caught that. */
    public boolean isEndedByError(Task task) {
        return read.endedByError.contains(task);
    }

    public List<Await> awaits() {
        return read.awaits;
    }

    public List<Deed> deeds() {
        return read.deeds;
    }

    /** The time since the first operation could begin, as in the history. */
    public long sinceStart(long nanos) {
        return nanos - startNanos;
    }

    /** What all adds to the counter come to, where there is one. */
    Total total() {
        return total;
    }

    Written written() {
        return written;
    }

    // ---- what belongs together ----

    /**
     * The operations that the anomaly rests on, in the order in which its text speaks of them; where it speaks of none, the first
     * that asked a node in vain, with no fault in its way if there is such a one.
     */
    public List<Deed> evidence() {
        return evidence;
    }

    public List<Arrival> arrivalsOf(Letter letter) {
        return read.arrivals.getOrDefault(letter, List.of());
    }

    public boolean arrived(Letter letter) {
        return read.arrivals.containsKey(letter);
    }

    public Optional<Loss> lossOf(Letter letter) {
        return Optional.ofNullable(read.lossesByLetter.get(letter));
    }

    /** What befell {@code letter} and no other: it was lost, held back, or came twice. */
    public Optional<Act> mishapOf(Letter letter) {
        return Optional.ofNullable(read.mishaps.get(letter));
    }

    /** The first answer that was sent to {@code request}. */
    public Optional<Letter> answerTo(Letter request) {
        return answersTo(request).stream().findFirst();
    }

    /** More than one where the request came twice. */
    public List<Letter> answersTo(Letter request) {
        return read.answers.getOrDefault(Reading.asks(request), List.of());
    }

    /** How the sender of {@code request} waited for its answer, which came after that or never; nothing where it had it. */
    public Optional<Await> gaveUp(Letter request) {
        return read.awaits.stream()
                .filter(await -> await.task().equals(request.task()) && await.position() > request.position())
                .findFirst()
                .filter(await -> !isAnsweredBefore(request, await.endPosition()));
    }

    /** What the client asked for {@code deed}. */
    public List<Letter> requests(Deed deed) {
        return read.requestsByDeed.getOrDefault(deed, List.of());
    }

    /** What a node did directly for {@code deed}. */
    public List<Task> handlers(Deed deed) {
        return requests(deed).stream()
                .flatMap(request -> arrivalsOf(request).stream())
                .map(Arrival::task)
                .toList();
    }

    /** What was asked of other nodes and of stores for {@code deed}, in the order in which it was sent. */
    public List<Letter> questions(Deed deed) {
        return questions.getOrDefault(deed, List.of());
    }

    /** The tasks that led to {@code task}, itself first, back to the message of a client or to a timer that nobody set. */
    public Stream<Task> causes(Task task) {
        return Stream.iterate(task, earlier -> earlier != null, Account::causeOf);
    }

    private static Task causeOf(Task task) {
        return task.cause() != null ? task.cause().task() : task.setBy();
    }

    /** The first crash of {@code node} after a position in the trace: where it stands there. */
    public Optional<Integer> crashOf(String node, int from) {
        return read.crashes.getOrDefault(node, List.of()).stream()
                .filter(position -> position > from)
                .findFirst();
    }

    /** The operation that {@code task} goes back to. */
    public Optional<Deed> deedOf(Task task) {
        return causes(task)
                .filter(cause ->
                        cause.cause() != null && Facts.isClient(cause.cause().src()))
                .findFirst()
                .flatMap(cause -> Optional.ofNullable(read.deedsByRequest.get(cause.cause())));
    }

    public boolean isFor(Task task, Deed deed) {
        return deedOf(task).filter(deed::equals).isPresent();
    }

    /** Where {@code deed} was answered; where its client gave up, if it was not. */
    public int answeredAt(Deed deed) {
        return requests(deed).stream()
                .flatMap(request -> answerTo(request).stream())
                .mapToInt(Letter::position)
                .findFirst()
                .orElse(deed.endPosition());
    }

    public boolean arrivedBefore(Letter letter, int position) {
        return arrivalsOf(letter).stream().anyMatch(arrival -> arrival.position() < position);
    }

    /** Whether the sender of {@code request} had its answer by then. */
    public boolean isAnsweredBefore(Letter request, int position) {
        return answerTo(request)
                .filter(answer -> arrivedBefore(answer, position))
                .isPresent();
    }

    /** Messages of the same sender to the same receiver that say the same, in the order they were sent. */
    public List<Letter> repetitions(Letter letter) {
        return read.repetitions.get(Reading.Saying.of(letter));
    }

    /** What another node told the task last before it made this change: what began it, or an answer. */
    public Optional<Letter> heardBefore(Change change) {
        return Stream.concat(
                        Stream.ofNullable(change.task().cause()),
                        lettersBy(change.task()).stream()
                                .flatMap(letter -> answerTo(letter).stream())
                                .filter(answer -> arrivedBefore(answer, change.position())))
                .filter(Letter::isBetweenNodes)
                .reduce((earlier, later) -> later);
    }

    /** Whether the field stayed as it is after {@code change}. */
    public boolean isLastOf(Change change) {
        return read.changes.stream()
                .noneMatch(later -> later.position() > change.position()
                        && later.node().equals(change.node())
                        && later.field().equals(change.field()));
    }

    public List<Change> changesBy(Task task) {
        return read.changesByTask.getOrDefault(task, List.of());
    }

    public List<Letter> lettersBy(Task task) {
        return read.lettersByTask.getOrDefault(task, List.of());
    }

    /** All that were begun. */
    public Collection<Task> tasks() {
        return read.tasks.values();
    }

    /** The names of the fields that {@code task} looked at. */
    Set<String> fieldsSeen(Task task) {
        return trace.fieldsSeen().getOrDefault(task.number(), Set.of());
    }

    /** Whether {@code task} looked at the field that {@code change} is of. */
    public boolean looksAt(Task task, Change change) {
        return fieldsSeen(task).contains(Background.field(change));
    }

    /** The last line of {@code task} that did something, where it was one of the node's. */
    public Optional<Place> lastPlaceOf(Task task) {
        return Optional.ofNullable(read.lastPlaces.get(task));
    }

    /** The same, as it stands in a sentence; empty where it was none of the node's. */
    public String at(Task task) {
        return lastPlaceOf(task).map(Words::at).orElse("");
    }
}
