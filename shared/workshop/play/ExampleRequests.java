package workshop.play;

import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import node.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes up the fields of a service's request from their types, for the form and for the background load. */
final class ExampleRequests {
    /** A record may contain records of its own type. */
    private static final int MAX_DEPTH = 4;

    private ExampleRequests() {}

    /** With the number 3, {@code record Add(String text, long id)} gives {@code {"text":"text 3","id":3}}. */
    static JsonNode of(Class<? extends Record> request, int number) {
        return fieldsOf(request, number, 0);
    }

    private static JsonNode fieldsOf(Class<?> record, int number, int depth) {
        ObjectNode fields = Json.MAPPER.createObjectNode();
        for (RecordComponent component : record.getRecordComponents()) {
            String name = Json.typeOfName(component.getName());
            fields.set(name, valueOf(component.getGenericType(), name, number, depth + 1));
        }
        return fields;
    }

    private static JsonNode valueOf(Type type, String name, int number, int depth) {
        return switch (type) {
            case ParameterizedType generic
            when generic.getRawType() == Optional.class && depth < MAX_DEPTH ->
                valueOf(generic.getActualTypeArguments()[0], name, number, depth + 1);
            case ParameterizedType generic -> valueOf(generic.getRawType(), name, number, depth);
            case Class<?> record when record.isRecord() && depth < MAX_DEPTH -> fieldsOf(record, number, depth);
            case Class<?> other -> Json.MAPPER.valueToTree(plainValueOf(other, name, number));
            default -> Json.MAPPER.nullNode();
        };
    }

    /** Returns null for a type of which the user must type a value. */
    private static Object plainValueOf(Class<?> type, String name, int number) {
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        if (Number.class.isAssignableFrom(boxed)) {
            return number;
        }
        if (type.isEnum() && type.getEnumConstants().length > 0) {
            return type.getEnumConstants()[number % type.getEnumConstants().length];
        }
        if (Collection.class.isAssignableFrom(type)) {
            return Json.MAPPER.createArrayNode();
        }
        return Map.<Class<?>, Object>of(
                        String.class,
                        name + " " + number,
                        Boolean.class,
                        number % 2 == 1,
                        Duration.class,
                        Duration.ofSeconds(number),
                        Instant.class,
                        Instant.ofEpochSecond(number),
                        UUID.class,
                        new UUID(0, number),
                        Map.class,
                        Map.of())
                .get(boxed);
    }
}
