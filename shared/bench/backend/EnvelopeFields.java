package bench.backend;

import java.util.Optional;
import java.util.Set;
import node.Json;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Maelstrom's rule for a message's outer object: only {@code src}, {@code dest}, {@code body} and an integer id. */
final class EnvelopeFields {
    private static final Set<String> REQUIRED = Set.of("src", "dest", "body");

    private EnvelopeFields() {}

    /**
     * Describes the first field that Maelstrom would reject, and what to do about it.
     *
     * @param line a well-formed JSON object
     */
    static Optional<String> problemIn(byte[] line) {
        try (JsonParser parser = Json.MAPPER.createParser(line)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                String field = parser.currentName();
                JsonToken value = parser.nextToken();
                if (field.equals("id")) {
                    if (value != JsonToken.VALUE_NUMBER_INT) {
                        return Optional.of("an \"id\" that is not an integer. Leave it out");
                    }
                } else if (!REQUIRED.contains(field)) {
                    return Optional.of(
                            "the field " + Json.toText(field) + " beside src, dest and body. Move it into the body");
                }
                parser.skipChildren();
            }
            return Optional.empty();
        }
    }
}
