package kernel;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import bench.source.SourceProblem;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What Java orders anew each time it starts has one order in a node under test, and is what it was otherwise. */
class OneOrderTest {
    private static final String GIVEN = "\"fig\", \"apple\", \"date\", \"cherry\", \"elder\", \"banana\"";
    private static final String REVERSED = "[banana, elder, cherry, date, apple, fig]";

    /** Evaluates each line in a node under test. An exception counts as its class name. */
    private static void assertEach(String expected, String expressions) throws SourceProblem {
        String members = """
            List<String> fruit = List.of(GIVEN);
            Map<String, Integer> lengths = new LinkedHashMap<>();
            { for (var name : fruit) lengths.put(name, name.length()); }
            Set<String> set = Set.copyOf(fruit);
            Map<String, Integer> map = Map.copyOf(lengths);
            static Object change(Runnable change) { change.run(); return null; }
            static String show(Supplier<Object> value) {
                try { return value.get() + ";"; }
                catch (RuntimeException e) { return e.getClass().getSimpleName() + ";"; }
            }
            public String toString() { return "" %s; }
            """.formatted(expressions.replaceAll(".+", "+ show(() -> $0)"));
        String values = ScriptedNode.with(members.replace("GIVEN", GIVEN)).get().toString();
        assertIterableEquals(expressions.lines().map(_ -> expected).toList(), List.of(values.split(";")));
    }

    @Test
    void itIsNotTheOneThatWasGiven() throws SourceProblem {
        assertEach(REVERSED, """
            Set.copyOf(fruit)
            Set.of(GIVEN)
            Set.of(fruit.toArray())
            fruit.stream().collect(Collectors.toUnmodifiableSet())
            fruit.stream().collect(Collectors.collectingAndThen(Collectors.toList(), Set::copyOf))
            ((Function<Object[], Set<Object>>) Set::of).apply(fruit.toArray())
            Set.copyOf(Set.copyOf(fruit))
            Map.copyOf(lengths).keySet()
            Map.copyOf(Map.copyOf(lengths)).keySet()
            fruit.stream().collect(Collectors.toUnmodifiableMap(v -> v, v -> v)).keySet()
            Map.ofEntries(lengths.entrySet().toArray(new Map.Entry[0])).keySet()
            Map.of("fig", 1, "apple", 2, "date", 3, "cherry", 4, "elder", 5, "banana", 6).keySet()
            fruit.stream().collect(Collectors.toUnmodifiableMap(v -> v, v -> v, (v, w) -> v)).keySet()
            """);
    }

    @Test
    void itHoldsWhatItWasGiven() throws SourceProblem {
        assertEach("true", """
            Set.copyOf(fruit).equals(new HashSet<>(fruit))
            Set.of().isEmpty() && Map.of().isEmpty() && Set.of(1).contains(1) && !Set.of(1, 2).contains(3)
            Map.of(1, 2, 3, 4).equals(new HashMap<>(Map.of(3, 4, 1, 2)))
            ((BiFunction<Integer, Integer, Set<Integer>>) Set::of).apply(1, 2).size() == 2
            fruit.stream().collect(Collectors.toUnmodifiableMap(v -> v, String::length)).equals(lengths)
            Set.copyOf(List.of(1, 1)).size() == 1
            """);
    }

    @Test
    void itRefusesWhatJavasOwnRefuses() throws SourceProblem {
        assertEach("IllegalArgumentException", "Set.of(1, 1)\nMap.of(1, 2, 1, 3)");
        assertEach("NullPointerException", """
            Set.copyOf(Arrays.asList(1, null))
            Set.of(1, 2).contains(null)
            Map.of(1, 2).get(null)
            Map.of(1, 2).getOrDefault(null, 3)
            Map.of(1, 2).keySet().contains(null)
            Map.of(1, 2).values().contains(null)
            """);
        assertEach("IllegalStateException", "fruit.stream().collect(Collectors.toUnmodifiableMap(v -> 1, v -> v))");
    }

    @Test
    void itRefusesEveryChange() throws SourceProblem {
        assertEach("UnsupportedOperationException", """
            set.add("fig")
            set.addAll(List.of())
            set.remove("kiwi")
            set.removeAll(List.of())
            set.retainAll(fruit)
            set.removeIf(v -> false)
            set.iterator().remove()
            Set.of(1).clear()
            map.put("fig", 3)
            map.putAll(Map.of())
            map.putIfAbsent("fig", 4)
            map.computeIfAbsent("fig", v -> 4)
            map.computeIfPresent("kiwi", (v, w) -> 4)
            map.compute("kiwi", (v, w) -> null)
            map.merge("fig", 3, (v, w) -> v)
            map.replace("kiwi", 4)
            map.replace("kiwi", 4, 5)
            map.replaceAll((v, w) -> w)
            map.remove("kiwi")
            map.remove("kiwi", 4)
            map.clear()
            map.entrySet().iterator().next().setValue(3)
            map.keySet().remove("fig")
            """.replaceAll(".+", "change(() -> $0)"));
    }
}
