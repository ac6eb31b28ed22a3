package bench.explain.pitfall;

import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** What an object held at one moment. The node may change the object afterwards. */
sealed interface Content {
    Scalar NULL = new Scalar(Void.class, "null");

    Class<?> type();

    /** Returns the content without its types. */
    String text();

    /** A value without parts. Its text is empty if its class does not show what it holds. */
    record Scalar(Class<?> type, String text) implements Content {}

    /** A collection, an array, a map with its {@link Entry entries}, or a holder of one value such as an Optional. */
    record Elements(Class<?> type, Shape shape, List<Content> elements, boolean isOrdered) implements Content {
        @Override
        public String text() {
            return elements.stream().map(Content::text).collect(Collectors.joining(", ", "[", "]"));
        }
    }

    enum Shape {
        ARRAY,
        SET,
        OTHER_COLLECTION,
        MAP,
        HOLDER
    }

    record Entry(Content key, Content value) implements Content {
        @Override
        public Class<?> type() {
            return Entry.class;
        }

        @Override
        public String text() {
            return key.text() + "=" + value.text();
        }
    }

    /** A record or another object of the node's own classes, by the names of its components or fields. */
    record Members(Class<?> type, SequencedMap<String, Content> members, Optional<Equality> equality)
            implements Content {
        @Override
        public String text() {
            return members.values().stream().map(Content::text).collect(Collectors.joining(", ", "(", ")"));
        }
    }

    /** An object whose class has its own {@code equals}. Its hash code from that moment reveals a later change. */
    record Equality(Object object, int hash) {}
}
