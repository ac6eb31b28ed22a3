package bench.story.facts;

import bench.story.facts.Facts.Arrival;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Facts.Thrown;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What nodes do whether clients ask for something or not, and never look at when they do: it is the same in a run in which none
 * does. So it has nothing to do with what clients wrote, however suspicious it looks: a clock that counts down, a greeting that
 * nobody answers, a key that says who is alive.
 */
final class Background {
    /** Times differ where a message took longer. */
    private static final Pattern TIME = Pattern.compile("\\d{9,}");

    private final Account account;
    private final Set<List<Object>> idle = new HashSet<>(); // what happened there
    private final Map<String, Boolean> fields = new HashMap<>(); // whether they are of the background

    private Background(Account account, Account idle) {
        this.account = account;
        idle.changes().forEach(change -> this.idle.add(signature(change)));
        idle.letters().forEach(letter -> this.idle.add(signature(letter)));
        idle.thrown().forEach(thrown -> this.idle.add(signature(idle, thrown)));
        for (var change : account.changes())
            fields.merge(field(change), this.idle.contains(signature(change)), Boolean::logicalAnd);
        fieldsThatMatter().forEach(field -> fields.replace(field, false));
    }

    /** Those that were looked at for a client, to tell others what clients have changed, or to change one that was. */
    private Set<String> fieldsThatMatter() {
        var telling = telling();
        var tasks = account.tasks().stream()
                .collect(Collectors.partitioningBy(task -> isForClients(task) || telling.contains(task)));
        var matter = new HashSet<String>();
        for (var more = tasks.get(true); !more.isEmpty(); ) {
            more.forEach(task -> matter.addAll(account.fieldsSeen(task)));
            more = tasks.get(false).stream()
                    .filter(task -> account.changesBy(task).stream().anyMatch(change -> matter.contains(field(change))))
                    .toList();
            tasks.get(false).removeAll(more);
        }
        return matter;
    }

    /**
     * Tasks that sent something after a look at where clients' writes are kept, and those that they are a part of. There may have
     * been nothing there yet: what ends them before there is, ends them without clients too.
     */
    private Set<Task> telling() {
        var written = account.changes().stream()
                .filter(change ->
                        account.deedOf(change.task()).filter(Clues::writes).isPresent())
                .map(Background::field)
                .collect(Collectors.toSet());
        return account.letters().stream()
                .filter(letter -> letter.isBetweenNodes() && letter.task() != null)
                .map(Letter::task)
                .distinct()
                .map(task -> task.isOfTime() || task.setBy() == null ? List.of(task) : List.of(task, task.setBy()))
                .filter(parts -> parts.stream()
                        .flatMap(task -> account.fieldsSeen(task).stream())
                        .anyMatch(written::contains))
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }

    private boolean isForClients(Task task) {
        return account.deedOf(task).isPresent()
                || account.lettersBy(task).stream().anyMatch(letter -> !idle.contains(signature(letter)));
    }

    /**
     * Where it stands in the trace.
     *
     * @param account all of the run
     * @param idle all of the same run without what clients did
     */
    static Set<Integer> of(Account account, Account idle) {
        return new Background(account, idle).positions();
    }

    private Set<Integer> positions() {
        var positions = new HashSet<Integer>();
        for (var change : account.changes()) if (fields.get(field(change))) positions.add(change.position());
        boolean isOfExceptions = account.anomaly().type().equals("exception");
        for (var thrown : account.thrown())
            if (!isOfExceptions && idle.contains(signature(account, thrown))) positions.add(thrown.position());
        var questions = account.letters().stream()
                .filter(letter -> letter.isBetweenServers() && !letter.isAnswer())
                .toList();
        var kinds = new HashMap<String, Boolean>();
        for (var question : questions) kinds.merge(kind(question), isIdle(question), Boolean::logicalAnd);
        for (var question : questions)
            if (kinds.get(kind(question))) exchange(question).forEach(letter -> positions.add(letter.position()));
        return positions;
    }

    static String field(Change change) {
        return change.field().replaceFirst("[.\\[].*", "");
    }

    /** What a message is for: of services the key, of nodes the type. */
    private static String kind(Letter question) {
        return Facts.isNode(question.dest())
                ? question.type()
                : question.dest() + " " + question.body().path("key");
    }

    private Stream<Letter> exchange(Letter question) {
        return Stream.concat(Stream.of(question), account.answerTo(question).stream());
    }

    /** Whether it was said there too, and answered alike, and neither who asks nor who is asked changes what matters. */
    private boolean isIdle(Letter question) {
        boolean isOfTimer =
                question.task() != null && account.deedOf(question.task()).isEmpty();
        return isOfTimer
                && exchange(question).allMatch(letter -> idle.contains(signature(letter)))
                && Stream.concat(
                                Stream.of(question.task()),
                                account.arrivalsOf(question).stream().map(Arrival::task))
                        .flatMap(task -> account.changesBy(task).stream())
                        .allMatch(change -> fields.get(field(change)));
    }

    private static List<Object> signature(Change change) {
        return List.of(change.node(), change.field(), timeless(change.before()), timeless(change.after()));
    }

    private static List<Object> signature(Letter letter) {
        return List.of(letter.src(), letter.dest(), timeless(Words.content(letter.body())));
    }

    private static List<Object> signature(Account account, Thrown thrown) {
        return List.of(thrown.task().node(), thrown.name(), account.at(thrown.task()));
    }

    private static String timeless(Object value) {
        return TIME.matcher(String.valueOf(value)).replaceAll("#");
    }
}
