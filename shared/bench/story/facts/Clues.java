package bench.story.facts;

import bench.checker.counter.CounterAction;
import bench.checker.kafka.KafkaAction;
import bench.checker.linearizable.KvAction;
import bench.checker.set.SetAction;
import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What an anomaly itself tells of its cause: what a rule takes for the cause has to fit this. */
public final class Clues {
    private final Account account;

    public Clues(Account account) {
        this.account = account;
    }

    /** The anomaly's type is one of these. */
    public boolean isOneOf(Set<String> types) {
        return types.contains(account.anomaly().type());
    }

    /** The value that the anomaly is about, what the operations that it rests on wrote, and the elements that they saw. */
    public Set<String> words() {
        var words = new LinkedHashSet<String>();
        var value = account.anomaly().evidence().value();
        if (value != null) words.add(Words.json(value));
        account.evidence().stream()
                .flatMap(deed -> written(deed, null).stream())
                .map(Words::json)
                .forEach(words::add);
        account.evidence().stream()
                .flatMap(deed -> steps(deed).stream())
                .filter(MicroOp::isRead)
                .flatMap(step -> step.elements().stream())
                .map(Words::json)
                .forEach(words::add);
        return words;
    }

    /** What a message says, without what it says of other keys than the anomaly's. */
    public ObjectNode about(Letter letter) {
        var key = account.anomaly().evidence().key();
        var body = letter.body().deepCopy();
        if (key != null)
            for (var field : body)
                if (field instanceof ObjectNode byKey && byKey.has(Words.json(key))) byKey.retain(Words.json(key));
                else if (field instanceof ArrayNode keys && isOfNames(keys) && Words.mentions(keys, Words.json(key)))
                    keys.removeAll().add(Words.json(key));
        return body;
    }

    /** The same for a person, with a mark wherever something is left out. */
    public ObjectNode excerpt(Letter letter) {
        var body = about(letter);
        for (var field : body.properties()) {
            if (field.getValue().size() == letter.body().get(field.getKey()).size()) continue;
            if (field.getValue() instanceof ObjectNode byKey) byKey.putNull(Words.MORE);
            else if (field.getValue() instanceof ArrayNode keys) keys.add(Words.MORE);
        }
        return body;
    }

    /** Keys are names where what clients write is numbers. */
    private static boolean isOfNames(ArrayNode list) {
        return list.valueStream().allMatch(JsonNode::isString);
    }

    /** Whether {@code change} is of the register, list or log that the anomaly is about, or of one that its operations used. */
    public boolean isOfKey(Change change) {
        return keys().stream().anyMatch(key -> isOf(change, key));
    }

    /** Of the register, list or log that the anomaly is about, or of those that its operations used. */
    List<Object> keys() {
        var key = account.anomaly().evidence().key();
        return key != null
                ? List.of(key)
                : account.evidence().stream()
                        .flatMap(deed -> steps(deed).stream())
                        .map(MicroOp::key)
                        .distinct()
                        .toList();
    }

    /** Whether {@code change} is of what a node keeps under {@code key}. */
    public static boolean isOf(Change change, Object key) {
        return change.field().contains("[" + Words.json(key) + "]");
    }

    /**
     * How much the final read of a counter, if that is what is wrong, lacks of the least that the adds may come to; negative
     * where it has more than the most.
     */
    private long missing() {
        var evidence = account.evidence();
        if (!account.anomaly().type().equals("wrong final read")
                || evidence.isEmpty()
                || !(evidence.getLast().operation().action() instanceof CounterAction.Read read)
                || read.value() == null) return 0;
        var total = account.total();
        return read.value() > total.most() ? total.most() - read.value() : Math.max(0, total.least() - read.value());
    }

    /** Whether the final read lacks exactly this. */
    public boolean lacks(long amount) {
        return amount != 0 && account.total().isCertain() && missing() == amount;
    }

    /** Whether the final read would be less wrong if {@code amount} had not been taken from it. */
    public boolean lacksSuchAs(long amount) {
        return Long.signum(missing()) * Long.signum(amount) > 0;
    }

    /** Whether a client's add made a field grow by just what it adds; what counts the adds, or the time, does not. */
    public boolean isOfSum(Change change) {
        return account.deedOf(change.task())
                .filter(add -> delta(add) != 0 && delta(add) == Words.added(change))
                .isPresent();
    }

    /**
     * Whether {@code letter} may tell {@code word} without saying it: as a bit, or as a difference to another. Then it came after
     * the word, and says something that no operation wrote and that is no node's name; and none of its type says plainly what
     * an operation wrote.
     */
    public boolean mayEncode(Letter letter, String word) {
        return account.written().hasBefore(word, letter.position())
                && letter.isBetweenNodes()
                && !account.written().plainTypes().contains(letter.type())
                && Words.leaves(letter.body()).anyMatch(leaf -> !isPlain(leaf));
    }

    private boolean isPlain(String leaf) {
        return Facts.isNode(leaf) || isWritten(leaf);
    }

    /** Whether {@code number} is how many there are somewhere in what the sender of {@code letter} had by then. */
    public boolean isSize(Letter letter, String number) {
        return account.changes().stream()
                .anyMatch(change -> change.node().equals(letter.src())
                        && change.position() < letter.position()
                        && change.after() instanceof List<?> list
                        && number.equals(String.valueOf(list.size())));
    }

    /** Whether an operation wrote this value. */
    public boolean isWritten(String leaf) {
        return account.written().has(leaf);
    }

    /** What an operation adds to a counter. */
    public static long delta(Deed deed) {
        return deed.operation().action() instanceof CounterAction.Add(long delta) ? delta : 0;
    }

    /** Whether it is there to change something. */
    public static boolean writes(Deed deed) {
        return List.of("add", "broadcast", "write", "cas", "send")
                        .contains(deed.operation().invocation().f())
                || steps(deed).stream().anyMatch(step -> !step.isRead());
    }

    public static List<MicroOp> steps(Deed deed) {
        return deed.operation().action() instanceof Txn txn ? txn.txn() : List.of();
    }

    /**
     * What an operation writes.
     *
     * @param key where to; null for anywhere
     */
    public static List<Object> written(Deed deed, Object key) {
        return switch (deed.operation().action()) {
            case Txn txn ->
                txn.txn().stream()
                        .filter(step -> !step.isRead() && (key == null || key.equals(step.key())))
                        .map(MicroOp::value)
                        .toList();
            case KvAction.Write(var write) when key == null || key.equals(write.key()) -> List.of(write.value());
            case KvAction.Cas(var cas)
            when key == null || key.equals(cas.key()) -> List.of(cas.value().to());
            case KafkaAction.Send(var sent) when key == null || key.equals(sent.key()) -> List.of(sent.message());
            case SetAction.Broadcast(var value) when key == null -> List.of(value);
            case SetAction.Add(var value) when key == null -> List.of(value);
            default -> List.of();
        };
    }

    /** What a poll showed of the log of {@code key}; nothing for all other operations. */
    public static List<KafkaAction.Entry> polled(Deed deed, Object key) {
        return deed.operation().action() instanceof KafkaAction.Poll(var polled) && polled.entries() != null
                ? polled.entries().getOrDefault(key, List.of())
                : List.of();
    }

    /** What the reads of a transaction saw of {@code key}. */
    public static Set<Object> seen(Deed deed, Object key) {
        return steps(deed).stream()
                .filter(step -> step.isRead() && step.key().equals(key))
                .flatMap(step -> step.value() instanceof List<?> list ? list.stream() : Stream.ofNullable(step.value()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The keys that {@code reader} read, and saw nothing there of what {@code writer} wrote. */
    public static Stream<Object> unseen(Deed reader, Deed writer) {
        return reads(reader)
                .filter(read -> !written(writer, read.key()).isEmpty()
                        && written(writer, read.key()).stream()
                                .noneMatch(value -> value.equals(read.value())
                                        || read.elements().contains(value)))
                .map(MicroOp::key);
    }

    private static Stream<MicroOp> reads(Deed deed) {
        return deed.operation().action() instanceof KvAction.Read(var read)
                ? Stream.of(new MicroOp(MicroOp.Kind.READ, read.key(), read.value()))
                : steps(deed).stream().filter(MicroOp::isRead);
    }

    /** What an operation that wrote {@code key} took to be there until then; null where that did not matter to it. */
    public static Object expected(Deed deed, Object key) {
        return switch (deed.operation().action()) {
            case Txn txn ->
                txn.txn().stream()
                        .filter(step -> key.equals(step.key()))
                        .findFirst()
                        .filter(MicroOp::isRead)
                        .map(MicroOp::value)
                        .orElse(null);
            case KvAction.Cas(var cas) when key.equals(cas.key()) -> cas.value().from();
            default -> null;
        };
    }

    /** Whether {@code word} is in what {@code node} knows, as far as it was seen to change, at {@code position}. */
    public boolean isKept(String node, String word, int position) {
        return account.changes().stream()
                .filter(change -> change.node().equals(node)
                        && change.position() <= position
                        && Words.carries(change.after(), word))
                .anyMatch(change -> isKept(change, word, position));
    }

    /** Whether {@code word}, which {@code change} brought, is in that field still at {@code position}. */
    public boolean isKept(Change change, String word, int position) {
        boolean hasCrashed = account.crashOf(change.node(), change.position())
                .filter(crash -> crash < position)
                .isPresent();
        return !hasCrashed
                && account.changes().stream()
                        .noneMatch(later -> later.position() > change.position()
                                && later.position() <= position
                                && later.node().equals(change.node())
                                && Objects.equals(later.field(), change.field())
                                && !Words.carries(later.after(), word));
    }
}
