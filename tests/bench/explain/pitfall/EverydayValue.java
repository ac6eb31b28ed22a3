package bench.explain.pitfall;

import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * A value of an everyday type, as Java source.
 *
 * @param content turns an expression of the type into one for a string that shows all of its content. The test relies
 *     on this, and not on the comparison under test, to know whether the value has changed.
 */
record EverydayValue(String type, String value, Function<String, String> content) {
    /** The node's own classes that the values use. */
    static final String DECLARATIONS = """
        enum Colour { RED, GREEN { } }
        record Dot(String origin, long number) {}
        record Box<T>(T item) {}
        sealed interface Change {}
        record Added(int value) implements Change {}
        @com.fasterxml.jackson.annotation.JsonTypeInfo(use = com.fasterxml.jackson.annotation.JsonTypeInfo.Id.SIMPLE_NAME)
        sealed interface Tagged {}
        record Joined(String node) implements Tagged {}
        static class Base { public int size = 1; public String toString() { return "Base " + size; } }
        static class Derived extends Base { public int extra = 2; public String toString() { return "Derived " + extra; } }
        static class Bean {
            private int count;
            transient int cache;
            static Bean of(int count) { Bean bean = new Bean(); bean.count = count; bean.cache = 9; return bean; }
            public int getCount() { return count; }
            public String toString() { return "Bean " + count; }
        }
        static class HalfHidden {
            public int shown;
            int hidden;
            static HalfHidden of(int hidden) { HalfHidden half = new HalfHidden(); half.hidden = hidden; return half; }
            public String toString() { return shown + "/" + hidden; }
        }
        static class Opaque { int hidden = 1; public String toString() { return "Opaque " + hidden; } }
        static class Immutable {
            private final int id;
            Immutable(int id, int unused) { this.id = id; }
            public int getId() { return id; }
            public String toString() { return "Immutable " + id; }
        }
        static class GrowSet {
            private final Set<Integer> values = new TreeSet<>();
            static GrowSet of(int value) { GrowSet set = new GrowSet(); set.values.add(value); return set; }
            public Set<Integer> getValues() { return values; }
            public String toString() { return values.toString(); }
        }
        static <T> String show(T value, Function<T, String> content) { return value == null ? "null" : content.apply(value); }
        static <T> String all(Collection<T> items, Function<T, String> content) {
            return items.stream().map(item -> show(item, content)).toList().toString();
        }
        static <C extends Collection<T>, T> C with(C items, List<T> more) { items.addAll(more); return items; }
        @SuppressWarnings("unchecked")
        static <T> T[] array(Class<?> type, T item) {
            T[] items = (T[]) java.lang.reflect.Array.newInstance(type, 1);
            items[0] = item;
            return items;
        }
        """;

    private static final List<EverydayValue> LEAVES = List.of(
            leaf("Integer", "-7"),
            leaf("Long", "9007199254740993L"),
            leaf("Double", "0.1"),
            leaf("Double", "Double.NaN"),
            leaf("Float", "1.1f"),
            leaf("Character", "'x'"),
            leaf("String", "\"text\""),
            leaf("Colour", "Colour.GREEN"),
            leaf("BigDecimal", "new BigDecimal(\"1.50\")"),
            leaf("BigInteger", "BigInteger.TEN.pow(30)"),
            leaf("UUID", "new UUID(1, 2)"),
            leaf("java.net.URI", "java.net.URI.create(\"urn:a\")"),
            leaf("Locale", "Locale.CANADA_FRENCH"),
            leaf("Instant", "Instant.ofEpochSecond(5, 7)"),
            leaf("Duration", "Duration.ofNanos(1_500)"),
            leaf("LocalDate", "LocalDate.of(2026, 2, 3)"),
            leaf("OffsetDateTime", "OffsetDateTime.parse(\"2026-06-01T12:00+02:00\")"),
            leaf("ZonedDateTime", "ZonedDateTime.parse(\"2026-06-01T12:00+02:00[Europe/Paris]\")"),
            leaf("OptionalLong", "OptionalLong.of(4)"),
            leaf("AtomicLong", "new AtomicLong(3)"),
            leaf("StringBuilder", "new StringBuilder(\"so far\")"),
            leaf("BitSet", "BitSet.valueOf(new long[] {10})"),
            leaf("Dot", "new Dot(\"n1\", 2)"),
            leaf("Change", "new Added(1)"),
            leaf("Tagged", "new Joined(\"n2\")"),
            leaf("Base", "new Base()"),
            leaf("Base", "new Derived()"),
            leaf("Bean", "Bean.of(5)"),
            leaf("HalfHidden", "HalfHidden.of(0)"),
            leaf("HalfHidden", "HalfHidden.of(3)"),
            leaf("Opaque", "new Opaque()"),
            leaf("Immutable", "new Immutable(4, 0)"),
            leaf("GrowSet", "GrowSet.of(702)"),
            leaf("Object", "\"text\""),
            leaf("Object", "5L"),
            leaf("Object", "Colour.RED"),
            leaf("Object", "new Dot(\"n1\", 2)"),
            leaf("Number", "0.5"),
            shown("Date", "new Date(1_234)", "\"\" + %s.getTime()"),
            shown("byte[]", "new byte[] {1, -2}", "Arrays.toString(%s)"),
            shown("long[]", "new long[] {3, 1}", "Arrays.toString(%s)"),
            shown("Set<Integer>", "new LinkedHashSet<>(List.of(3, 1, 2))", "%s.toString()"),
            shown(
                    "Set<Colour>",
                    "new LinkedHashSet<>(List.of(Colour.GREEN, Colour.RED))",
                    "new TreeSet<>(%s).toString()"),
            shown(
                    "SortedSet<Integer>",
                    "with(new TreeSet<Integer>(Comparator.reverseOrder()), List.of(1, 2))",
                    "%s.toString()"),
            shown("Queue<Integer>", "with(new PriorityQueue<Integer>(), List.of(1, 2))", "\"\" + %s.peek()"),
            shown(
                    "PriorityQueue<Integer>",
                    "with(new PriorityQueue<Integer>(Comparator.reverseOrder()), List.of(1, 2))",
                    "\"\" + %s.peek()"),
            shown("Optional<JsonNode>", "Optional.<JsonNode>empty()", "%s.toString()"));

    private static final int WRAPPERS = 10;

    /** Returns each kind of leaf once, inside up to two random containers. */
    static List<EverydayValue> all(RandomGenerator random) {
        return LEAVES.stream()
                .map(leaf -> leaf.nested(random.nextInt(3), random))
                .toList();
    }

    private static EverydayValue leaf(String type, String value) {
        return shown(type, value, "%1$s.getClass().getName() + \" \" + %1$s");
    }

    private static EverydayValue shown(String type, String value, String content) {
        return new EverydayValue(type, value, content::formatted);
    }

    private EverydayValue nested(int depth, RandomGenerator random) {
        return depth == 0
                ? this
                : wrapped(random.nextInt(WRAPPERS), "v" + depth).nested(depth - 1, random);
    }

    private EverydayValue wrapped(int kind, String variable) {
        String one = "List.<" + type + ">of(" + value + ")";
        String each = ", (" + type + " " + variable + ") -> " + content.apply(variable) + ")";
        String rawType = type.replaceAll("<.*>", "");
        return switch (kind) {
            case 0 -> new EverydayValue("List<" + type + ">", one, x -> "all(" + x + each);
            case 1 -> new EverydayValue("Set<" + type + ">", "new HashSet<>(" + one + ")", x -> "all(" + x + each);
            case 2 -> new EverydayValue("Deque<" + type + ">", "new ArrayDeque<>(" + one + ")", x -> "all(" + x + each);
            case 3 ->
                new EverydayValue("Collection<" + type + ">", "new HashSet<>(" + one + ")", x -> "all(" + x + each);
            case 4 ->
                new EverydayValue(
                        "Optional<" + type + ">",
                        "Optional.<" + type + ">of(" + value + ")",
                        x -> "all(" + x + ".stream().toList()" + each);
            case 5 ->
                new EverydayValue(
                        type + "[]",
                        "A.<" + type + ">array(" + rawType + ".class, " + value + ")",
                        x -> "all(Arrays.<" + type + ">asList(" + x + ")" + each);
            case 6 ->
                new EverydayValue(
                        "Box<" + type + ">",
                        "new Box<" + type + ">(" + value + ")",
                        x -> "show(" + x + ".item()" + each);
            case 7 ->
                new EverydayValue(
                        "Map<Long, " + type + ">",
                        "Map.<Long, " + type + ">of(1L, " + value + ")",
                        x -> "show(" + x + ".get(1L)" + each);
            case 8 ->
                new EverydayValue(
                        "Map<Colour, " + type + ">",
                        "Map.<Colour, " + type + ">of(Colour.RED, " + value + ")",
                        x -> "show(" + x + ".get(Colour.RED)" + each);
            default ->
                new EverydayValue(
                        "Map<" + type + ", Integer>",
                        "Map.<" + type + ", Integer>of(" + value + ", 1)",
                        x -> "all(" + x + ".keySet()" + each);
        };
    }
}
