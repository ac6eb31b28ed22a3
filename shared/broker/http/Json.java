package broker.http;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/** Reads and writes bodies. Reading is strict: a misspelled {@code producer} must not quietly make retries unsafe. */
final class Json {
    static final String CONTENT_TYPE = "application/json";

    static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(LogicalType.Textual, strings -> {
                strings.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail);
                strings.setCoercion(CoercionInputShape.Float, CoercionAction.Fail);
                strings.setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail);
            })
            .build();

    private Json() {}

    /** Ends the JSON with a line break, so that a shell's prompt does not follow on the same line. */
    static byte[] line(Record body) {
        var bytes = new ByteArrayOutputStream();
        MAPPER.writeValue(bytes, body);
        bytes.write('\n');
        return bytes.toByteArray();
    }

    /** Parses a client's request, and explains a mistake without naming Java classes. */
    static <T> T parse(byte[] body, Class<T> type) {
        try {
            return Limits.required("body", MAPPER.readValue(body, type));
        } catch (UnrecognizedPropertyException e) {
            throw Problem.badRequest(path(e) + " is not a known field. Choose from " + e.getKnownPropertyIds() + ".");
        } catch (MismatchedInputException e) {
            throw Problem.badRequest(path(e) + " must be " + describe(e.getTargetType()) + ".");
        } catch (JacksonException e) {
            TokenStreamLocation at = e.getLocation();
            String where = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            String reason = e.getOriginalMessage().replaceFirst(" \\([^(]*\\[Source: .*", "");
            throw Problem.badRequest("Cannot read the JSON" + where + ": " + reason);
        }
    }

    /** Returns a path such as {@code body.records[2].value}. */
    private static String path(JacksonException e) {
        return e.getPath().stream()
                .map(step -> step.getIndex() >= 0 ? "[" + step.getIndex() + "]" : "." + step.getPropertyName())
                .collect(Collectors.joining("", "'body", "'"));
    }

    private static String describe(Class<?> type) {
        if (type == String.class) {
            return "a string";
        }
        if (type == Integer.class || type == Long.class) {
            return "an integer";
        }
        return type != null && List.class.isAssignableFrom(type) ? "an array" : "one JSON object";
    }
}
