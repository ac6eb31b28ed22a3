//DEPS tools.jackson.core:jackson-databind:3.3.1

package node;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Converts records to JSON and back, with Jackson. A conversion that fails throws a {@link JacksonException}. */
public final class Json {
    /**
     * The mapper of all messages. Names are in snake case, and numbers are kept exactly. An unknown field is ignored. A
     * missing or null one is an error, unless it is an {@code Optional}.
     */
    public static final JsonMapper MAPPER = JsonSettings.newMapper();

    private static final ClassValue<ObjectReader> READERS = readers(MAPPER);
    private static final ClassValue<ObjectWriter> WRITERS =
            new ClassCache<>(record -> new MessageWriter(MAPPER.writerFor(record)));

    private Json() {}

    /** Returns the message type of a record, which is its name in snake case: {@code "read_ok"} for {@code ReadOk}. */
    public static String typeOf(Class<?> record) {
        return MessageTypes.nameOf(record);
    }

    /** Returns the message type of a record with this simple name. */
    public static String typeOfName(String simpleName) {
        return MessageTypes.nameOf(simpleName);
    }

    /** Returns the record that replies to a request. */
    public static <R extends Record> Class<R> replyOf(Class<? extends Request<R>> request) {
        return MessageTypes.replyOf(request);
    }

    /** Returns a value as one line of JSON, in ASCII, so that it can be stored in any encoding. */
    public static String toText(Object value) {
        String text = MAPPER.writeValueAsString(value);
        boolean isAscii = text.getBytes(StandardCharsets.UTF_8).length == text.length();
        // Jackson escapes the names of components and enum constants only when it writes them from a tree.
        return isAscii ? text : MAPPER.writeValueAsString(MAPPER.readTree(text));
    }

    /** Returns a record as the tree that a receiver would parse, so that the two are equal. */
    public static JsonNode toTree(Record record) {
        return MAPPER.readTree(MAPPER.writeValueAsString(record));
    }

    /** Converts a tree to a record, which shares nothing with the tree. */
    public static <R extends Record> R fromTree(JsonNode json, Class<R> record) {
        return MAPPER.treeToValue(json, record);
    }

    /** Like {@link #fromTree}, for data that other code may have stored: an unknown field must be empty. */
    public static <R extends Record> R fromStoredTree(JsonNode json, Class<R> record) {
        return StoredRecords.read(json, record);
    }

    /** Reads a stored JSON object whose fields are records of the given types. An unknown field must be empty. */
    public static Map<String, Record> readStoredParts(String text, Map<String, Class<? extends Record>> types) {
        return StoredRecords.readParts(text, types);
    }

    /** Returns a cache of a mapper's readers, by the type that they read. */
    public static ClassValue<ObjectReader> readers(JsonMapper mapper) {
        return new ClassCache<>(mapper::readerFor);
    }

    static <R> R read(ObjectNode body, Class<R> record) {
        return READERS.get(record).readValue(body);
    }

    static ObjectNode fieldsOf(Record record) {
        return WRITERS.get(record.getClass()).valueToTree(record);
    }

    /** Lets Jackson inspect a record before the first message needs it. */
    static void prepareToRead(Class<?> record) {
        READERS.get(record);
    }

    /** Lets Jackson inspect the records of a message and of its reply. */
    static void prepare(Class<?> message) {
        try {
            prepareToRead(message);
            WRITERS.get(message);
            if (Request.class.isAssignableFrom(message)) {
                WRITERS.get(MessageTypes.replyOf(message));
            }
        } catch (RuntimeException | StackOverflowError | LinkageError _) {
            // The first message of this type reports the problem, and there may never be one.
        }
    }
}
