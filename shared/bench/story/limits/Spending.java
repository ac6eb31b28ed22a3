package bench.story.limits;

import bench.explain.finding.Cost;
import bench.story.cause.Diagnosis;
import bench.story.facts.Account;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Words;
import bench.story.limits.Spread.News;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Where the messages of a run go that has too many of them, and which it could do without. */
public final class Spending {
    private static final double MUCH = 0.2; // of all messages: less is no cause
    private static final double NEARLY_ALL = 0.95;

    /** Two waits and two hops on a value's way, each a quarter of the time that is allowed in the median. */
    private static final int WAITS_AND_HOPS = 4;

    /** Why a message could be spared, with what was answered to it. */
    private enum Waste {
        KNOWN,
        TOO_SOON,
        IDLE,
        /** It is worth its while, but could have gone with another. */
        ALONE,
        /** An answer to what was needed, which says nothing. */
        RECEIPT
    }

    private final Account account;
    private final Spread spread;
    private final double operations;
    private final double joinableMillis;
    private final List<Letter> all;
    private final Map<List<String>, Letter> lastNews = new HashMap<>(); // by sender and receiver
    private final Map<Letter, Waste> wasteByRequest = new HashMap<>();
    private final Map<Waste, List<Letter>> wastes = new EnumMap<>(Waste.class);

    /**
     * @param operations how many the clients asked for
     * @param medianMillis the stable latency that is allowed
     */
    public Spending(Account account, Spread spread, long operations, double medianMillis) {
        this.account = account;
        this.spread = spread;
        this.operations = operations;
        this.joinableMillis = medianMillis / WAITS_AND_HOPS;
        this.all = account.letters().stream().filter(Letter::isBetweenServers).toList();
        for (var letter : all) waste(letter).ifPresent(waste -> add(waste, letter));
    }

    private void add(Waste waste, Letter letter) {
        wastes.computeIfAbsent(waste, w -> new ArrayList<>()).add(letter);
        if (waste == Waste.ALONE && isAnswer(letter)) add(Waste.RECEIPT, letter); // there are two ways to spare it
    }

    /** What each type of messages costs, the dearest first. */
    public List<Cost> costs() {
        return all.stream().collect(Collectors.groupingBy(Letter::type)).entrySet().stream()
                .map(entry -> new Cost(entry.getKey(), perOperation(entry.getValue()), place(entry.getValue())))
                .sorted(Comparator.comparing(Cost::msgsPerOp).reversed().thenComparing(Cost::type))
                .toList();
    }

    private double perOperation(List<Letter> letters) {
        return letters.size() / operations;
    }

    private static Place place(List<Letter> letters) {
        return most(letters, Letter::place);
    }

    private static <T> T most(List<Letter> letters, Function<Letter, T> property) {
        var counts = new HashMap<T, Integer>();
        letters.stream().map(property).filter(Objects::nonNull).forEach(one -> counts.merge(one, 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.<T, Integer>comparingByValue()
                        .thenComparing(entry -> entry.getKey().toString()))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    // ---- what could be spared ----

    private Optional<Waste> waste(Letter letter) {
        var news = spread.of(letter);
        if (isAnswer(letter))
            return news == News.NEW
                    ? Optional.empty()
                    : Optional.of(wasteByRequest.getOrDefault(letter.task().cause(), Waste.RECEIPT));
        var waste = switch (news) {
            case NEW -> joinsAnother(letter) ? Waste.ALONE : null;
            case NONE -> bringsNewsBack(letter) ? null : Waste.IDLE;
            case RETURNED, REPEATED, KNOWN -> isSaidAgainTooSoon(letter) ? Waste.TOO_SOON : Waste.KNOWN;
        };
        if (waste != null) wasteByRequest.put(letter, waste);
        return Optional.ofNullable(waste);
    }

    /** Whether it goes back to whoever sent what it is about, as an answer or as another type that stands for one. */
    private static boolean isAnswer(Letter letter) {
        var cause = letter.task() == null ? null : letter.task().cause();
        return cause != null
                && cause.src().equals(letter.dest())
                && (letter.isAnswer() || !letter.type().equals(cause.type()));
    }

    private boolean joinsAnother(Letter letter) {
        var last = lastNews.get(List.of(letter.src(), letter.dest()));
        if (last != null && letter.nanos() - last.nanos() < joinableMillis * 1e6) return true;
        lastNews.put(List.of(letter.src(), letter.dest()), letter); // the first of those that could have gone together
        return false;
    }

    private boolean bringsNewsBack(Letter request) {
        return account.answerTo(request)
                .filter(answer -> spread.of(answer) == News.NEW)
                .isPresent();
    }

    /** Whether the sender said the same before, and what came back for that could not have come yet. */
    private boolean isSaidAgainTooSoon(Letter letter) {
        return isAnswered(letter)
                && account.repetitions(letter).stream()
                        .takeWhile(earlier -> earlier.position() < letter.position())
                        .reduce((earlier, later) -> later)
                        .filter(earlier -> letter.nanos() - earlier.nanos() < 2 * travelNanos(earlier))
                        .isPresent();
    }

    private boolean isAnswered(Letter letter) {
        return account.arrivalsOf(letter).stream()
                .flatMap(arrival -> account.lettersBy(arrival.task()).stream())
                .anyMatch(back -> back.dest().equals(letter.src()) && isAnswer(back));
    }

    private long travelNanos(Letter letter) {
        return account.arrivalsOf(letter).stream()
                .mapToLong(arrival -> arrival.nanos() - letter.nanos())
                .findFirst()
                .orElse(0);
    }

    // ---- the cause ----

    /** What most of the waste is; nothing where none of it is much. */
    public Optional<Diagnosis> cause() {
        return most(Waste.KNOWN, Waste.TOO_SOON, Waste.IDLE)
                .or(() -> most(Waste.ALONE, Waste.RECEIPT))
                .map(this::diagnosis);
    }

    private Optional<Waste> most(Waste... wastes) {
        return List.of(wastes).stream()
                .filter(this::isMuch)
                .max(Comparator.comparing(waste -> wasted(waste).size()));
    }

    private List<Letter> wasted(Waste waste) {
        return wastes.getOrDefault(waste, List.of());
    }

    private boolean isMuch(Waste waste) {
        return wasted(waste).size() > MUCH * all.size();
    }

    private Diagnosis diagnosis(Waste waste) {
        return switch (waste) {
            case KNOWN -> known();
            case TOO_SOON ->
                new Diagnosis(
                        "said again too soon",
                        some(waste) + " said again what the same node had said to the same" + at(waste)
                                + ", before an answer to that could have come." + rest(waste),
                        "Wait longer for an answer than a message takes there and back, and longer each time.");
            case IDLE ->
                new Diagnosis(
                        "asked for nothing",
                        some(waste) + " told no value and got none for an answer" + at(waste) + "." + rest(waste),
                        "Speak when there is something to tell, and compare seldom what both have: that is for what"
                                + " was lost.");
            case ALONE ->
                new Diagnosis(
                        "one by one",
                        some(waste) + " went less than " + Math.round(joinableMillis)
                                + " ms after another from the same node to the same" + at(waste)
                                + ", and could have been one with it." + rest(waste),
                        "Collect for a moment what is to be told, and send it together: values come later, and may.");
            case RECEIPT ->
                new Diagnosis(
                        "answers that say nothing",
                        number(wasted(waste)) + " messages an operation are answers that tell no value, most of them "
                                + most(wasted(waste), Letter::type) + "." + rest(waste),
                        "One answer can acknowledge much: say from time to time how much has come, or compare what"
                                + " both have.");
        };
    }

    private Diagnosis known() {
        var requests = requests(Waste.KNOWN);
        var byNews = requests.stream().collect(Collectors.groupingBy(spread::of));
        var main = List.of(News.RETURNED, News.REPEATED, News.KNOWN).stream()
                .max(Comparator.comparing(
                        news -> byNews.getOrDefault(news, List.of()).size()))
                .orElseThrow();
        int mains = byNews.get(main).size();
        var share = mains > NEARLY_ALL * requests.size() ? "and " : "and in " + number(byNews.get(main)) + " of these ";
        var what = some(Waste.KNOWN) + " told a node what it had already, " + share;
        var end = at(Waste.KNOWN) + "." + rest(Waste.KNOWN);
        return switch (main) {
            case RETURNED ->
                new Diagnosis(
                        "told back",
                        what + "it had itself told the sender" + end,
                        "Who told a node something has it: pass it on to the others only.");
            case REPEATED ->
                new Diagnosis(
                        "told again",
                        what + "the sender had told it before" + end,
                        "Remember what each peer has been told, or has told, and send it only what is new to it.");
            default ->
                new Diagnosis(
                        "more than one way",
                        what + "another node had told it" + end,
                        "Where several ways lead to a node, a value takes them all. Along a tree it comes once, and so"
                                + " it does where one node tells all others.");
        };
    }

    /** Those of them that are no answers. */
    private List<Letter> requests(Waste waste) {
        return wasted(waste).stream().filter(letter -> !isAnswer(letter)).toList();
    }

    /** {@code 12.1 of the 23.6 "deliver" an operation}. */
    private String some(Waste waste) {
        var type = most(requests(waste), Letter::type);
        var ofType = requests(waste).stream()
                .filter(letter -> letter.type().equals(type))
                .toList();
        var allOfType =
                all.stream().filter(letter -> letter.type().equals(type)).toList();
        return number(ofType) + " of the " + number(allOfType) + " \"" + type + "\" an operation";
    }

    private String at(Waste waste) {
        return Words.at(place(requests(waste)));
    }

    private String rest(Waste waste) {
        double rest = (all.size() - wasted(waste).size()) / operations;
        var them = waste == Waste.RECEIPT ? "them" : "them and their answers";
        return String.format(Locale.ROOT, " Without %s it would be %.1f.", them, rest);
    }

    private String number(List<Letter> letters) {
        return String.format(Locale.ROOT, "%.1f", perOperation(letters));
    }
}
