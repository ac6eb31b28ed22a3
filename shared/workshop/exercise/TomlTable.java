package workshop.exercise;

import bench.report.Excerpt;
import bench.support.Spelling;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import text.Utf8;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** A table of a TOML file that a person wrote. Each mistake becomes a {@link UserError} with the file and the line. */
record TomlTable(Path file, String source, JsonPointer path, JsonNode values) {
    private static final int MAX_KIB = 256;

    static TomlTable read(Path file) {
        String source = readText(file).replace('\u00a0', ' '); // Text from a web page has no-break spaces.
        try {
            return new TomlTable(file, source, JsonPointer.empty(), TomlFiles.TOML.readTree(source));
        } catch (JacksonException e) {
            int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
            throw error(
                    file + ":" + startOfStatement(source.lines().toList(), line),
                    "this is not valid TOML (" + e.getOriginalMessage()
                            + "). Write each key once, as key = \"text\" with straight quotes, and close every quote"
                            + " and bracket.");
        }
    }

    /** Returns a small file's text, without a byte order mark and with LF line endings. */
    static String readText(Path file) {
        if (!Files.isRegularFile(file)) {
            String problem = Files.exists(file) ? "this is not a regular file." : "there is no such file.";
            throw error(file.toString(), problem + " Check the path.");
        }
        try {
            if (Files.size(file) > MAX_KIB * 1024) {
                throw error(file.toString(), "this is larger than " + MAX_KIB + " KiB. Check the path.");
            }
            return Utf8.read(file).replaceAll("\r\n?", "\n");
        } catch (Utf8.OtherEncodingException e) {
            throw error(file.toString(), Utf8.OTHER_ENCODING);
        } catch (IOException e) {
            throw error(file.toString(), "cannot be read: " + UserError.reason(e));
        }
    }

    List<String> keys() {
        return List.copyOf(values.propertyNames());
    }

    void allowOnly(List<String> known) {
        for (String key : keys()) {
            if (!known.contains(key)) {
                throw mistake(
                        key,
                        "there is no key \"" + key + "\" here." + Spelling.hint(key, known) + " The keys are "
                                + String.join(", ", known) + ".");
            }
        }
    }

    Optional<String> text(String key) {
        return value(key, TomlTable::isText, "some text in quotes")
                .map(text -> text.asString().strip());
    }

    String requiredText(String key) {
        return text(key)
                .orElseThrow(() ->
                        mistake(key, "the key \"" + key + "\" is missing. Add " + key + " = \"...\" below this line."));
    }

    List<String> texts(String key) {
        return list(key, TomlTable::isText, "a list with each item in quotes, as in [\"a\", \"2\"]").stream()
                .map(text -> text.asString().strip())
                .toList();
    }

    Optional<Integer> count(String key) {
        return value(
                        key,
                        number -> number.isInt() && number.intValue() >= 0,
                        "a whole number from 0 up, without quotes")
                .map(JsonNode::intValue);
    }

    Optional<Double> number(String key) {
        return value(key, JsonNode::isNumber, "a number, without quotes or a unit")
                .map(number -> number.numberValue().doubleValue());
    }

    Optional<TomlTable> table(String key) {
        return value(key, JsonNode::isObject, "a table, as in " + key + " = { name = 10 }")
                .map(table -> new TomlTable(file, source, path.appendProperty(key), table));
    }

    List<TomlTable> tables(String key) {
        var tables = new ArrayList<TomlTable>();
        for (JsonNode table : list(key, JsonNode::isObject, "a heading in double brackets: [[" + key + "]]")) {
            tables.add(new TomlTable(file, source, path.appendProperty(key).appendIndex(tables.size()), table));
        }
        return tables;
    }

    /** Interprets a key's value with code that knows nothing of this file, and adds the line to its complaint. */
    <T> T interpret(String key, Supplier<T> interpretation) {
        try {
            return interpretation.get();
        } catch (UserError | IllegalArgumentException e) {
            throw mistake(key, e.getMessage());
        }
    }

    /** Returns an error at the key's line, or at this table's heading if the key is missing. */
    UserError mistake(String key, String message) {
        return error(file + ":" + lineOf(values.has(key) ? path.appendProperty(key) : path), message);
    }

    private List<JsonNode> list(String key, Predicate<JsonNode> isItem, String expected) {
        return value(key, list -> list.isArray() && list.valueStream().allMatch(isItem), expected).stream()
                .flatMap(JsonNode::valueStream)
                .toList();
    }

    private Optional<JsonNode> value(String key, Predicate<JsonNode> isValid, String expected) {
        if (values.has(key) && !isValid.test(values.get(key))) {
            throw mistake(key, key + " must be " + expected + ".");
        }
        return values.optional(key);
    }

    /** Jackson keeps no positions for TOML, so this bisects for the statement that brings the value into being. */
    private int lineOf(JsonPointer value) {
        List<String> lines = source.lines().toList();
        int low = 1;
        int high = lines.size();
        while (low < high) {
            int middle = (low + high + 1) / 2;
            JsonNode earlier =
                    parseBefore(lines, startOfStatement(lines, middle)).orElseThrow();
            if (earlier.at(value).isMissingNode()) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return startOfStatement(lines, low);
    }

    /** A text or a list can span several lines. A line begins a statement if everything before it is valid. */
    private static int startOfStatement(List<String> lines, int line) {
        for (int start = Math.min(line, lines.size()); start > 1; start--) {
            if (!lines.get(start - 1).isBlank() && parseBefore(lines, start).isPresent()) {
                return start;
            }
        }
        return 1;
    }

    private static Optional<JsonNode> parseBefore(List<String> lines, int line) {
        try {
            return Optional.of(TomlFiles.TOML.readTree(String.join("\n", lines.subList(0, line - 1)) + "\n"));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    private static boolean isText(JsonNode value) {
        return value.isString() && !value.asString().isBlank();
    }

    private static UserError error(String place, String message) {
        return UserError.ofInput(Excerpt.escaped(place + ": " + message));
    }
}
