package bench.explain.pitfall;

import bench.explain.graph.Words;
import bench.explain.pitfall.Content.Elements;
import bench.explain.pitfall.Content.Entry;
import bench.explain.pitfall.Content.Members;
import bench.explain.pitfall.Content.Scalar;
import bench.explain.pitfall.Content.Shape;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.IntStream;
import sim.runtime.NodeCode;
import text.Plural;
import tools.jackson.databind.JsonNode;

/**
 * Compares one part of a value before and after its way through JSON.
 *
 * @param owner the object whose component or field holds the part, or the whole value
 * @param field the name of that field, unless the owner is a record
 * @param isKey whether the part is in the key of a map
 */
record Comparison(String path, Content owner, Optional<String> field, boolean isKey) {
    private static final String KEYS =
            "The keys of a map must be strings, numbers or enums. Send a list of records instead.";

    static List<Difference> of(Content before, Content after) {
        Class<?> type = before.type();
        String name = NodeCode.contains(type) ? type.getSimpleName() : "value";
        return new Comparison(name, before, Optional.empty(), false).compare(before, after);
    }

    /** Returns a type such as {@code Map<String, List<Entry>>}, judging by the first element of each collection. */
    private static String declarationOf(Content content) {
        if (content instanceof Entry(var key, var value)) {
            return declarationOf(key) + ", " + declarationOf(value);
        }
        if (!(content instanceof Elements collection) || collection.shape() == Shape.ARRAY) {
            return nameOf(content.type());
        }
        String name = switch (collection.shape()) {
            case MAP -> "Map";
            case SET -> "Set";
            case HOLDER -> nameOf(content.type());
            case ARRAY, OTHER_COLLECTION -> "List";
        };
        return name + "<"
                + collection.elements().stream()
                        .findFirst()
                        .map(Comparison::declarationOf)
                        .orElse("…") + ">";
    }

    private List<Difference> compare(Content before, Content after) {
        if (after.type() == JsonNode.class || before.equals(Content.NULL) && isEmptyHolder(after)) {
            return List.of();
        }
        if (before.equals(Content.NULL) != after.equals(Content.NULL)) {
            return changed(before, after, remedyOfOwner());
        }
        return switch (before) {
            case Scalar one when after instanceof Scalar other -> compareScalars(one, other);
            case Elements one
            when after instanceof Elements other && isComparable(one.shape(), other.shape()) ->
                compareElements(one, other);
            case Entry one when after instanceof Entry other -> compareEntries(one, other);
            case Members one
            when after instanceof Members other && OwnClasses.isSame(one.type(), other.type()) ->
                compareMembers(one, other);
            default -> retyped(before, after, Certainty.LIKELY);
        };
    }

    private List<Difference> compareScalars(Scalar before, Scalar after) {
        boolean isSameText = before.text().equals(after.text()) || isSameNumber(before, after);
        if (OwnClasses.isSame(before.type(), after.type())) {
            boolean isPlain = before.type().getPackageName().equals("java.lang")
                    || before.type().isEnum();
            String remedy = isPlain || field.isPresent()
                    ? remedyOfOwner()
                    : nameOf(before.type())
                            + " does not survive JSON. Send its content as a List, a string or a number.";
            return isSameText ? List.of() : changed(before, after, remedy);
        }
        if (isSameText && areBoth(Number.class, before, after)) {
            return retyped(before, after, Certainty.POSSIBLE);
        }
        boolean isSameString = isSameText && areBoth(CharSequence.class, before, after);
        return retyped(before, after, isSameString ? Certainty.ONLY_IF_CAST : Certainty.LIKELY);
    }

    private List<Difference> compareMembers(Members before, Members after) {
        var differences = new ArrayList<Difference>();
        before.members().forEach((name, member) -> {
            Optional<String> ofClass = before.type().isRecord() ? Optional.empty() : Optional.of(name);
            var part = new Comparison(path + "." + name, before, ofClass, isKey);
            differences.addAll(part.compare(member, after.members().get(name)));
        });
        // A field that equals() ignores is probably a cache.
        boolean isEqual = before.equality().isPresent() && before.equality().equals(after.equality());
        return differences.stream()
                .map(difference -> isEqual ? difference.atMost(Certainty.POSSIBLE) : difference)
                .toList();
    }

    private List<Difference> compareEntries(Entry before, Entry after) {
        List<Difference> ofKey = new Comparison(path, owner, field, true).compare(before.key(), after.key());
        String step = "[" + Words.oneLine(before.key().text(), Words.WIDTH) + "]";
        var differences = new ArrayList<>(ofKey);
        differences.addAll(at(step).compare(before.value(), after.value()));
        return differences;
    }

    private List<Difference> compareElements(Elements before, Elements after) {
        if (before.elements().size() != after.elements().size()) {
            return changed(before, after, remedyForSize(before));
        }
        List<Difference> differences = compareInOrder(before.elements(), after.elements(), before.shape());
        if (changesContent(differences)) {
            List<Difference> ofSorted = compareInOrder(sorted(before), sorted(after), before.shape());
            if (!changesContent(ofSorted)) {
                differences = orderMatters(before, after) ? reordered(before, after) : ofSorted;
            }
        }
        boolean isRetyped = differences.isEmpty() && before.shape() != after.shape();
        return isRetyped ? retyped(before, after, Certainty.ONLY_IF_CAST) : differences;
    }

    private List<Difference> compareInOrder(List<Content> before, List<Content> after, Shape shape) {
        boolean hasIndices = shape != Shape.MAP && shape != Shape.HOLDER;
        return IntStream.range(0, before.size())
                .mapToObj(i -> at(hasIndices ? "[" + i + "]" : "").compare(before.get(i), after.get(i)))
                .flatMap(List::stream)
                .toList();
    }

    private Comparison at(String step) {
        return new Comparison(path + step, owner, field, isKey);
    }

    // ---- The differences and their remedies ----

    private List<Difference> changed(Content before, Content after, String remedy) {
        return difference("with " + describe(before), "with " + describe(after), remedy, Certainty.LIKELY);
    }

    private List<Difference> reordered(Elements before, Elements after) {
        String remedy =
                "JSON keeps no comparator, and may reorder a map's keys. Send a List, and sort it when it arrives.";
        return difference(
                "in the order " + Words.quote(before.text()),
                "in the order " + Words.quote(after.text()),
                remedy,
                Certainty.LIKELY);
    }

    private List<Difference> retyped(Content before, Content after, Certainty certainty) {
        String sent = nameOf(before.type());
        String got = nameOf(after.type());
        String remedy = NodeCode.contains(after.type())
                ? "JSON does not say which kind of " + got + " a value is. Make " + got + " a sealed interface of"
                        + " records, and annotate it with @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)."
                : remedyForType();
        return difference("as " + sent, "as " + got, remedy, certainty);
    }

    /** No record declares the elements of a bare collection, so its reader has to. */
    private String remedyForType() {
        return owner instanceof Elements bare && bare.shape() != Shape.ARRAY
                ? "JSON does not say what a collection holds. Read it with `new TypeReference<" + declarationOf(bare)
                        + ">() {}`."
                : "JSON does not say which class a value has. Declare it with its own type, and not as a supertype such"
                        + " as Object, or as a type variable.";
    }

    private List<Difference> difference(String before, String after, String remedy, Certainty certainty) {
        String part = isKey ? "a key of " + path : path;
        return List.of(new Difference(part, before, after, isKey ? KEYS : remedy, field, certainty));
    }

    private String remedyOfOwner() {
        return owner.type().isRecord()
                ? "The constructor, a getter or an annotation of " + nameOf(owner.type())
                        + " changes the value on its way." + " Keep the record plain."
                : nameOf(owner.type()) + " does not survive JSON. Make it a record.";
    }

    /** A set or a map also shrinks if JSON makes its elements or keys equal. */
    private String remedyForSize(Elements before) {
        if (field.isPresent()) {
            return nameOf(owner.type()) + " does not survive JSON. Make it a record, or send a List.";
        }
        return switch (before.shape()) {
            case MAP -> KEYS;
            case SET -> "Some elements of the set are equal after JSON. Make them records, or send a List.";
            case HOLDER -> "JSON has only one null, and it arrives as empty. Wrap the value in a record.";
            case ARRAY, OTHER_COLLECTION -> remedyOfOwner();
        };
    }

    private static String describe(Content content) {
        if (content instanceof Elements collection) {
            int size = collection.elements().size();
            return size == 0 ? "none" : Plural.count(size, "value");
        }
        if (content.equals(Content.NULL)) {
            return "null";
        }
        return content.text().isEmpty() && content.type() != String.class ? "a value" : Words.quote(content.text());
    }

    private static String nameOf(Class<?> type) {
        return type.isAnonymousClass() ? "an anonymous class" : type.getSimpleName();
    }

    // ---- Harmless differences ----

    private static boolean isEmptyHolder(Content content) {
        return content instanceof Elements holder
                && holder.shape() == Shape.HOLDER
                && holder.elements().isEmpty();
    }

    private static boolean isComparable(Shape before, Shape after) {
        List<Shape> sequences = List.of(Shape.ARRAY, Shape.SET, Shape.OTHER_COLLECTION);
        return before == after || sequences.contains(before) && sequences.contains(after);
    }

    /** A priority queue promises an order only to code that polls it. */
    private static boolean orderMatters(Elements before, Elements after) {
        boolean isOnlyIterated = before.type() == PriorityQueue.class && !Queue.class.isAssignableFrom(after.type());
        return before.isOrdered() && after.isOrdered() && !isOnlyIterated;
    }

    private static boolean changesContent(List<Difference> differences) {
        return differences.stream().anyMatch(difference -> difference.certainty() == Certainty.LIKELY);
    }

    private static List<Content> sorted(Elements collection) {
        return collection.elements().stream()
                .sorted(Comparator.comparing(Content::text))
                .toList();
    }

    private static boolean areBoth(Class<?> type, Content before, Content after) {
        return type.isAssignableFrom(before.type()) && type.isAssignableFrom(after.type());
    }

    private static boolean isSameNumber(Scalar before, Scalar after) {
        try {
            return areBoth(Number.class, before, after)
                    && new BigDecimal(before.text()).compareTo(new BigDecimal(after.text())) == 0;
        } catch (NumberFormatException _) {
            return false; // NaN, or an infinity
        }
    }
}
