package node;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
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
 * Converts the values of one common type to JSON and back, without Jackson's stream of tokens in between.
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

    /** Most values are scalars, and testing for that costs less than a call through this interface. */
    static JsonNode writeNullable(Codec codec, Object value, int depth) {
        if (value == null) {
            return NullNode.instance;
        }
        return codec instanceof Scalar scalar ? scalar.write(value, depth) : codec.write(value, depth);
    }

    /** Appends the text of a value, which may be null. A codec overrides this if it can do without a tree. */
    default void print(Object value, JsonText text, int depth) {
        text.add(writeNullable(this, value, depth), depth);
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
        if (type instanceof Class<?> constants && constants.isEnum()) {
            return EnumOf.of(constants);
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
        if (container == Map.class && (arguments[0] == String.class || arguments[0] == Integer.class)) {
            return new MapOf((Class<?>) arguments[0], of(arguments[1], enclosing));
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

    record EnumOf(Map<String, Object> byName) implements Codec {
        static EnumOf of(Class<?> type) {
            // The mapper heeds annotations, and writes a constant's toString().
            require(type.getAnnotations().length == 0 && type.getInterfaces().length == 0);
            require(RecordCodec.annotated(type.getDeclaredFields()).isEmpty());
            require(RecordCodec.annotated(type.getDeclaredMethods()).isEmpty());
            Map<String, Object> byName = new HashMap<>();
            for (Object constant : type.getEnumConstants()) {
                require(constant.toString().equals(((Enum<?>) constant).name()));
                byName.put(constant.toString(), constant);
            }
            return new EnumOf(byName);
        }

        @Override
        public JsonNode write(Object value, int depth) {
            return StringNode.valueOf(((Enum<?>) value).name());
        }

        @Override
        public Object read(JsonNode json, int depth) {
            require(json instanceof StringNode && byName.containsKey(json.stringValue()));
            return byName.get(json.stringValue());
        }
    }

    record OptionalOf(Codec content) implements Codec {
        @Override
        public JsonNode write(Object value, int depth) {
            return writeNullable(content, ((Optional<?>) value).orElse(null), depth);
        }

        @Override
        public void print(Object value, JsonText text, int depth) {
            content.print(value == null ? null : ((Optional<?>) value).orElse(null), text, depth);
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
                array.add(writeNullable(elements, element, depth + 1));
            }
            return new ArrayNode(JsonNodeFactory.instance, array);
        }

        @Override
        public void print(Object value, JsonText text, int depth) {
            require(value != null && isOfJdk(value));
            text.begin('[', depth);
            for (Object element : ((Collection<?>) value).toArray()) {
                elements.print(element, text.next(), depth + 1);
            }
            text.add(']');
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

    record MapOf(Class<?> keys, Codec values) implements Codec {
        @Override
        public JsonNode write(Object value, int depth) {
            require(depth < MAX_DEPTH && isOfJdk(value));
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                require(keys.isInstance(entry.getKey()));
                object.set(entry.getKey().toString(), writeNullable(values, entry.getValue(), depth + 1));
            }
            return object;
        }

        @Override
        public void print(Object value, JsonText text, int depth) {
            require(value != null && isOfJdk(value));
            text.begin('{', depth);
            ((Map<?, ?>) value).forEach((key, element) -> {
                values.print(element, text.next(keys.cast(key).toString()), depth + 1);
            });
            text.add('}');
        }

        @Override
        public Object read(JsonNode json, int depth) {
            require(depth < MAX_DEPTH && json instanceof ObjectNode);
            Map<Object, Object> map = new LinkedHashMap<>();
            for (Map.Entry<String, JsonNode> field : json.properties()) {
                Object key = keys == String.class ? field.getKey() : Integer.valueOf(field.getKey());
                require(key.toString().equals(field.getKey()));
                map.put(key, values.read(field.getValue(), depth + 1));
            }
            return map;
        }
    }

    /** For values that are declared as {@code Object}. */
    record Untyped() implements Codec {
        private static final Codec LIST = new CollectionOf(new Untyped(), false);
        private static final Codec MAP = new MapOf(String.class, new Untyped());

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
        public void print(Object value, JsonText text, int depth) {
            switch (value) {
                case Record record -> Json.codecOf(record.getClass()).print(record, text, depth);
                case JsonNode json -> text.add(json, depth);
                case List<?> list -> LIST.print(list, text, depth);
                case null, default -> Codec.super.print(value, text, depth);
            }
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
        public void print(Object value, JsonText text, int depth) {
            text.add(value == null ? NullNode.instance : (JsonNode) value, depth);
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
            if (UnparsedObject.sourceOf(json) instanceof UnparsedObject.Source source) {
                return new UnparsedObject(source);
            }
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
