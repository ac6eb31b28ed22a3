package bench.steps;

import bench.source.Starter;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import node.Node;
import node.Notice;

/**
 * Where a leader keeps each follower's {@code matchIndex}: in a map, a list or an array, whose values are numbers or
 * objects like the starter's {@code Progress}. That collection may be inside an object for the leader's state.
 *
 * @param path the fields that lead from the node to the number, of which exactly one is the collection
 */
record MatchIndexes(List<Field> path) {
    private static final int MAX_DEPTH = 3;

    private static final ClassValue<MatchIndexes> BY_NODE = new ClassValue<>() {
        @Override
        protected MatchIndexes computeValue(Class<?> node) {
            List<Field> path = pathsFrom(node, List.of())
                    .min(Comparator.comparingInt(List::size))
                    .orElseThrow(() -> new NotTheStarter("have no field matchIndex for each follower"));
            path.forEach(field -> field.setAccessible(true));
            return new MatchIndexes(path);
        }
    };

    /** @throws NotTheStarter if the node has no such collection */
    static MatchIndexes of(Class<?> node) {
        return BY_NODE.get(node);
    }

    private static Stream<List<Field>> pathsFrom(Class<?> owner, List<Field> start) {
        if (start.size() == MAX_DEPTH || Notice.class.isAssignableFrom(owner)) {
            return Stream.empty();
        }
        return Shape.fieldsOf(owner).stream().flatMap(field -> {
            List<Field> path = Stream.concat(start.stream(), Stream.of(field)).toList();
            Class<?> content = Shape.contentOf(field.getGenericType());
            boolean isNumber = Starter.MATCH_INDEX.mayHave(content) || Number.class.isAssignableFrom(content);
            boolean isPerFollower =
                    path.stream().filter(MatchIndexes::isCollection).count() == 1;
            return isNumber && isPerFollower && Starter.isMatchIndex(field.getName())
                    ? Stream.of(path)
                    : pathsFrom(content, path);
        });
    }

    private static boolean isCollection(Field field) {
        return isMap(field) || field.getType().isArray() || List.class.isAssignableFrom(field.getType());
    }

    private static boolean isMap(Field field) {
        return Map.class.isAssignableFrom(field.getType());
    }

    /** If not, the judge assumes that the followers are in the order of {@code nodes()}, and may be wrong. */
    boolean isByName() {
        return path.stream().anyMatch(MatchIndexes::isMap);
    }

    /** Returns 0 if the node has no value for this follower. */
    long read(Node node, String follower) {
        Object value = node;
        for (Field field : path) {
            value = elementOf(Reflected.valueOf(field, value), node, follower);
            if (value == null) {
                return 0;
            }
        }
        return value instanceof Number index ? index.longValue() : 0;
    }

    private static Object elementOf(Object value, Node node, String follower) {
        if (value instanceof Map<?, ?> map) {
            return valueIn(map, follower);
        } else if (value instanceof List<?> list) {
            return elementAt(list::get, list.size(), node, follower);
        } else if (value != null && value.getClass().isArray()) {
            return elementAt(index -> Array.get(value, index), Array.getLength(value), node, follower);
        }
        return value;
    }

    private static Object valueIn(Map<?, ?> map, String follower) {
        try {
            return map.get(follower);
        } catch (ClassCastException _) {
            return null; // The map is sorted by keys of another type.
        }
    }

    private static Object elementAt(IntFunction<?> elements, int size, Node node, String follower) {
        int index = (size < node.nodes().size() ? node.peers() : node.nodes()).indexOf(follower);
        return index >= 0 && index < size ? elements.apply(index) : null;
    }
}
