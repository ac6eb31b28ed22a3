package node;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Converts the values of one common type to JSON trees and back, without Jackson's stream of tokens in between.
 *
 * <p>This is only a fast path. A codec gives the same result as {@link Json#MAPPER}, or throws {@link Unsupported}. The
 * mapper then converts the whole message, so it alone decides the unusual cases and words every error.
 */
interface Codec {
    /** Deeper values may exceed the mapper's limit, or contain themselves. */
    int MAX_DEPTH = 50;

    /** Writes a value that is not null and lies inside {@code depth} arrays or objects. */
    JsonNode write(Object value, int depth);

    Object read(JsonNode json, int depth);

    default JsonNode writeNullable(Object value, int depth) {
        return value == null ? NullNode.instance : write(value, depth);
    }

    /** Leaves a type or a value to the mapper. */
    final class Unsupported extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unsupported() {
            super(null, null, false, false);
        }
    }

    static void require(boolean isSupported) {
        if (!isSupported) {
            throw new Unsupported();
        }
    }

    /** Returns the codec for a type that is used inside the {@code enclosing} records. */
    static Codec of(Type type, List<Class<?>> enclosing) {
        if (type instanceof WildcardType wildcard) {
            return of(wildcard.getUpperBounds()[0], enclosing);
        }
        if (type instanceof ParameterizedType generic) {
            return ofContainer(generic.getRawType(), generic.getActualTypeArguments(), enclosing);
        }
        if (type instanceof Class<?> record && record.isRecord()) {
            return RecordCodec.of(record, enclosing);
        }
        for (Scalar scalar : Scalar.values()) {
            if (scalar.types.contains(type)) {
                return scalar;
            }
        }
        require(type == Object.class || type == JsonNode.class);
        return type == Object.class ? new Untyped() : new Tree();
    }

    private static Codec ofContainer(Type container, Type[] arguments, List<Class<?>> enclosing) {
        if (container == Map.class && arguments[0] == String.class) {
            return new MapOf(of(arguments[1], enclosing));
        }
        if (container == Optional.class) {
            Codec content = of(arguments[0], enclosing);
            require(content instanceof Scalar || content instanceof RecordCodec); // others have a null of their own
            return new OptionalOf(content);
        }
        require(container == List.class || container == Set.class);
        return new CollectionOf(of(arguments[0], enclosing), container == Set.class);
    }

    /** Returns the node that a parser makes of this number. */
    static JsonNode integer(long value) {
        return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
    }

    /** Any other collection may have annotations. */
    private static boolean isOfJdk(Object collection) {
        return collection.getClass().getClassLoader() == null;
    }

    enum Scalar implements Codec {
        INT(int.class, Integer.class),
        LONG(long.class, Long.class),
        BOOLEAN(boolean.class, Boolean.class),
        STRING(String.class);

        private final List<Type> types;

        Scalar(Type... types) {
            this.types = List.of(types);
        }

        @Override
        public JsonNode write(Object value, int depth) {
            return switch (this) {
                case INT -> IntNode.valueOf((Integer) value);
                case LONG -> integer((Long) value);
                case BOOLEAN -> BooleanNode.valueOf((Boolean) value);
                case STRING -> StringNode.valueOf((String) value);
            };
        }

        @Override
        public Object read(JsonNode json, int depth) {
            if (this == LONG && (json instanceof IntNode || json instanceof LongNode)) {
                return json.longValue();
            }
            if (this == STRING && json instanceof StringNode text) {
                return text.stringValue();
            }
            if (this == INT && json instanceof IntNode number) {
                return number.intValue();
            }
            require(this == BOOLEAN && json instanceof BooleanNode);
            return json.booleanValue();
        }
    }

    record OptionalOf(Codec content) implements Codec {
        @Override
        public JsonNode write(Object value, int depth) {
            return content.writeNullable(((Optional<?>) value).orElse(null), depth);
        }

        @Override
        public Object read(JsonNode json, int depth) {
            return json instanceof NullNode ? Optional.empty() : Optional.of(content.read(json, depth));
        }
    }

    record CollectionOf(Codec elements, boolean isSet) implements Codec {
        @Override
        public JsonNode write(Object value, int depth) {
            require(depth < MAX_DEPTH && isOfJdk(value));
            Object[] values = ((Collection<?>) value).toArray();
            List<JsonNode> array = new ArrayList<>(values.length);
            for (Object element : values) {
                array.add(elements.writeNullable(element, depth + 1));
            }
            return new ArrayNode(JsonNodeFactory.instance, array);
        }

        @Override
        public Object read(JsonNode json, int depth) {
            require(depth < MAX_DEPTH && json instanceof ArrayNode);
            int size = json.size();
            // The capacity of a set decides its order, so it must be the default one.
            Collection<Object> values = isSet ? new HashSet<>() : new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                values.add(elements.read(json.get(i), depth + 1));
            }
            return values;
        }
    }

    record MapOf(Codec values) implements Codec {
        @Override
        public JsonNode write(Object value, int depth) {
            require(depth < MAX_DEPTH && isOfJdk(value));
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                require(entry.getKey() instanceof String);
                object.set((String) entry.getKey(), values.writeNullable(entry.getValue(), depth + 1));
            }
            return object;
        }

        @Override
        public Object read(JsonNode json, int depth) {
            require(depth < MAX_DEPTH && json instanceof ObjectNode);
            Map<String, Object> map = new LinkedHashMap<>();
            for (Map.Entry<String, JsonNode> field : json.properties()) {
                map.put(field.getKey(), values.read(field.getValue(), depth + 1));
            }
            return map;
        }
    }

    /** For values that are declared as {@code Object}. */
    record Untyped() implements Codec {
        private static final Codec LIST = new CollectionOf(new Untyped(), false);
        private static final Codec MAP = new MapOf(new Untyped());

        @Override
        public JsonNode write(Object value, int depth) {
            if (value instanceof Long || value instanceof Integer) {
                return integer(((Number) value).longValue());
            }
            if (value instanceof String text) {
                return StringNode.valueOf(text);
            }
            if (value instanceof Object[] array) {
                return LIST.write(Arrays.asList(array), depth);
            }
            require(value instanceof Collection || value instanceof Map);
            return (value instanceof Map ? MAP : LIST).write(value, depth);
        }

        @Override
        public Object read(JsonNode json, int depth) {
            if (json instanceof IntNode || json instanceof LongNode) {
                return json.numberValue();
            }
            if (json instanceof StringNode text) {
                return text.stringValue();
            }
            if (json instanceof NullNode) {
                return null;
            }
            return (json instanceof ObjectNode ? MAP : LIST).read(json, depth);
        }
    }

    /** For values that are declared as {@code JsonNode}. Even leaves are copied, or {@code ==} would recognise them. */
    record Tree() implements Codec {
        @Override
        public JsonNode write(Object value, int depth) {
            return value instanceof IntNode number ? number : read((JsonNode) value, depth); // the reader copies it
        }

        @Override
        public JsonNode read(JsonNode json, int depth) {
            if (json instanceof IntNode number) {
                return IntNode.valueOf(number.intValue());
            }
            if (json instanceof LongNode number) {
                return LongNode.valueOf(number.longValue());
            }
            if (json instanceof StringNode text) {
                return StringNode.valueOf(text.stringValue());
            }
            return json instanceof NullNode || json instanceof BooleanNode ? json : copyContainer(json, depth);
        }

        private JsonNode copyContainer(JsonNode json, int depth) {
            require(depth < MAX_DEPTH && json.isContainer());
            if (json instanceof ArrayNode) {
                ArrayNode array = JsonNodeFactory.instance.arrayNode(json.size());
                for (JsonNode element : json) {
                    array.add(read(element, depth + 1));
                }
                return array;
            }
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            for (Map.Entry<String, JsonNode> field : json.properties()) {
                object.set(field.getKey(), read(field.getValue(), depth + 1));
            }
            return object;
        }
    }
}
