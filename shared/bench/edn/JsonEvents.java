package bench.edn;

import bench.checker.PlainJson;
import bench.history.BadHistory;
import bench.history.Position;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import node.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/** Reads the events of a JSON history: one array as in elle-cli, or one object per line as from {@code --history}. */
final class JsonEvents {
    /** Jepsen's names for the fields that {@code check --history} spells differently in JSON. */
    private static final Map<String, String> JEPSEN_NAMES =
            Map.of("final", EdnHistory.FINAL, "seek_to_beginning", LogNotation.SEEK_TO_BEGINNING);

    private static final ObjectReader VALUES = Json.MAPPER
            .readerFor(Object.class)
            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private JsonEvents() {}

    /** Passes each event to {@code events} in the form that {@link EdnReader} would give it. */
    static void read(InputStream bytes, BiConsumer<Object, Position> events) throws IOException {
        try (var parser = VALUES.createParser(bytes)) {
            try {
                readAll(parser, events);
            } catch (JacksonIOException e) {
                throw e.getCause();
            } catch (UnexpectedEndOfInputException e) {
                throw invalid(parser, "the file ends inside a value; is it truncated?");
            } catch (JacksonException e) {
                if (e.getOriginalMessage().startsWith("Invalid UTF-8")) {
                    throw new CharacterCodingException(); // Jackson has no type of exception for this.
                }
                throw invalid(parser, withoutInternals(e.getOriginalMessage()));
            }
        }
    }

    private static void readAll(JsonParser parser, BiConsumer<Object, Position> events) {
        boolean isArray = parser.nextToken() == JsonToken.START_ARRAY;
        var token = isArray ? parser.nextToken() : parser.currentToken();
        while (token != null && token != JsonToken.END_ARRAY) {
            var start = parser.currentTokenLocation();
            var position = new Position(start.getLineNr(), start.getColumnNr());
            events.accept(withKeywords(PlainJson.of(VALUES.readValue(parser))), position);
            token = parser.nextToken();
        }
        if (isArray && parser.nextToken() != null) {
            throw invalid(parser, "unexpected text after the ']' that ends the history");
        }
    }

    private static Object withKeywords(Object event) {
        if (!(event instanceof Map<?, ?> object)) {
            return event;
        }
        var fields = new LinkedHashMap<Keyword, Object>();
        for (var field : object.entrySet()) {
            var name = field.getKey().toString();
            fields.put(new Keyword(JEPSEN_NAMES.getOrDefault(name, name)), field.getValue());
        }
        return fields;
    }

    /** Jackson appends a description of its input object, or advice on its own settings, to some messages. */
    private static String withoutInternals(String message) {
        return message.lines().findFirst().orElse("").replaceFirst(" \\([^(]*\\[Source: .*|: enable `.*", "");
    }

    private static BadHistory invalid(JsonParser parser, String problem) {
        var at = parser.currentLocation();
        return new BadHistory(
                "line " + at.getLineNr() + ", column " + at.getColumnNr() + " is not valid JSON: " + problem);
    }
}
