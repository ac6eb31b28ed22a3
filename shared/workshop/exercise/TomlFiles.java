package workshop.exercise;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import text.Utf8;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.dataformat.toml.TomlMapper;

/** Reads the TOML files in {@code challenges/exercises} into records. */
final class TomlFiles {
    static final TomlMapper TOML = TomlMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private TomlFiles() {}

    static <T> T parse(Path file, Class<T> type) {
        try {
            return TOML.readValue(Utf8.read(file), type);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        } catch (JacksonException e) {
            throw new IllegalStateException(file + ": " + e.getMessage(), e);
        }
    }

    /** Returns the text with {@code \n} between its lines, and no blank line before or after it. */
    static String plain(String text) {
        return text.replace("\r\n", "\n").strip();
    }

    static void require(Object value, String key) {
        if (value == null) {
            throw new IllegalArgumentException("the key \"" + key + "\" is missing");
        }
    }
}
