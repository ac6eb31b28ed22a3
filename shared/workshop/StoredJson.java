package workshop;

import bench.support.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * A JSON file of a notebook, which has a {@code version}.
 *
 * @param newestVersion the highest version that {@code type} can read
 */
public record StoredJson<T>(Path file, Class<T> type, int newestVersion) {
    public static final int VERSION = 1;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    public StoredJson(Path file, Class<T> type) {
        this(file, type, VERSION);
    }

    /** @throws UserError if the file exists but cannot be used */
    public Optional<T> read() {
        return read(_ -> {
            throw UserError.ofInput(MergeConflict.in(file)
                    .orElse(file + " is damaged. Restore it, or delete it to go on without its contents."));
        });
    }

    /**
     * @param onDamage is told what is wrong with a damaged file, which then counts as missing
     * @throws UserError if the file has a newer format, or cannot be read
     */
    public Optional<T> read(Consumer<String> onDamage) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        Optional<T> value = parse();
        if (value.isEmpty()) {
            onDamage.accept(file + (MergeConflict.in(file).isPresent() ? " has a merge conflict" : " is damaged"));
        }
        return value;
    }

    private Optional<T> parse() {
        try {
            JsonNode document = MAPPER.readTree(Files.readAllBytes(file));
            if (document.path("version").asInt(0) > newestVersion) {
                throw UserError.ofInput(
                        file + " was written by a newer version of the course. Update the course, or delete the file.");
            }
            return Optional.ofNullable(MAPPER.treeToValue(document, type));
        } catch (JacksonException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw UserError.ofInput(file + " cannot be read: " + UserError.reason(e));
        }
    }

    public void write(T document) {
        String json = MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
        TextFiles.update(file, json.getBytes(StandardCharsets.UTF_8));
    }
}
