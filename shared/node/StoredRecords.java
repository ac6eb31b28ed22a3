package node;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;

/**
 * Reads records that other code may have stored. A message may have fields that its receiver ignores, but to ignore a
 * stored field would lose it at the next write. So an unknown field is an error here, unless it is empty.
 */
final class StoredRecords {
    private static final ObjectReader READER = Json.MAPPER
            .reader()
            .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .withHandler(new UnknownFields());

    private static final ClassValue<ObjectReader> READERS = new ClassCache<>(READER::forType);
    private static final ClassValue<Set<String>> WRITTEN_FIELDS = new ClassCache<>(StoredRecords::writtenFieldsOf);

    private StoredRecords() {}

    static <R extends Record> R read(JsonNode json, Class<R> type) {
        return Observers.read(json, type, () -> READERS.get(type).readValue(json));
    }

    /** Reads one part after the other, so that a large text never becomes a tree. */
    static Map<String, Record> readParts(String text, Map<String, Class<? extends Record>> types) {
        var parts = new LinkedHashMap<String, Record>();
        try (JsonParser parser = READER.createParser(text)) {
            parser.nextToken();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                if (types.containsKey(name)) {
                    parts.put(name, readPart(parser, name, types.get(name)));
                } else if (!isEmpty(READER.readTree(parser))) {
                    throw DatabindException.from(parser, "it has the part " + name + ", which this code does not know");
                }
            }
        }
        return parts;
    }

    private static Record readPart(JsonParser parser, String name, Class<? extends Record> type) {
        try {
            Record part = READERS.get(type).readValue(parser);
            if (part == null) {
                throw DatabindException.from(parser, "it is null");
            }
            return part;
        } catch (JacksonException e) {
            throw DatabindException.from(parser, "in the part " + name + ": " + e.getOriginalMessage(), e);
        }
    }

    private static boolean isEmpty(JsonNode json) {
        return switch (json.getNodeType()) {
            case NULL -> true;
            case ARRAY -> json.isEmpty();
            case OBJECT -> json.valueStream().allMatch(StoredRecords::isEmpty);
            default -> false;
        };
    }

    /** Jackson also writes a getter such as {@code isDone()}, which it then cannot read. That loses nothing. */
    private static Set<String> writtenFieldsOf(Class<?> owner) {
        SerializationConfig config = Json.MAPPER.serializationConfig();
        ClassIntrospector introspector = config.classIntrospectorInstance().forOperation(config);
        JavaType type = config.constructType(owner);
        return introspector
                .introspectForSerialization(type, introspector.introspectClassAnnotations(type))
                .findProperties()
                .stream()
                .map(BeanPropertyDefinition::getName)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static final class UnknownFields extends DeserializationProblemHandler {
        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser parser,
                ValueDeserializer<?> deserializer,
                Object beanOrClass,
                String field) {
            Class<?> owner = beanOrClass instanceof Class<?> type ? type : beanOrClass.getClass();
            JsonNode value = context.readTree(parser);
            if (isEmpty(value) || WRITTEN_FIELDS.get(owner).contains(field)) {
                return true;
            }
            throw DatabindException.from(
                    parser, "it has the field " + field + ", which this code's " + owner.getSimpleName() + " lacks");
        }
    }
}
