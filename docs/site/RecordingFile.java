package site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;
import text.Utf8;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import workshop.TextFiles;

/**
 * One of the {@link ScenarioRecordings}, as it is stored.
 *
 * @param generated tells a person who opens the file where it comes from
 * @param inputs the checksums of its definition and its nodes, by their paths in the repository
 */
public record RecordingFile(int version, String generated, SortedMap<String, Long> inputs, JsonNode data) {
    private static final int VERSION = 1;

    /** @param recorded one entry of the recorder's output, which has the text of each input */
    public static RecordingFile of(JsonNode recorded) {
        var inputs = new TreeMap<String, Long>();
        recorded.path("inputs").forEachEntry((path, text) -> inputs.put(path, checksum(text.asString())));
        return new RecordingFile(VERSION, "by ./jbang book --measure index; do not edit", inputs, recorded.get("data"));
    }

    /** Returns nothing if the file is missing, damaged or of another version. */
    static Optional<RecordingFile> read(Path file) {
        try {
            RecordingFile recording = JsonMapper.shared()
                    .readerFor(RecordingFile.class)
                    .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .readValue(file);
            return Optional.ofNullable(recording).filter(found -> found.version == VERSION);
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    /** Like {@link #read}, and also returns nothing if an input has changed. */
    static Optional<RecordingFile> readCurrent(Path root, Path file) throws IOException {
        Optional<RecordingFile> recording = read(root.resolve(file));
        return recording.isPresent() && recording.get().isCurrent(root) ? recording : Optional.empty();
    }

    private boolean isCurrent(Path root) throws IOException {
        for (Map.Entry<String, Long> input : inputs.entrySet()) {
            Path file = root.resolve(input.getKey());
            if (!Files.isRegularFile(file) || checksum(Utf8.lenient(Files.readAllBytes(file))) != input.getValue()) {
                return false;
            }
        }
        return true;
    }

    private static long checksum(String text) {
        var crc = new CRC32();
        crc.update(TextFiles.normalized(text).getBytes(UTF_8));
        return crc.getValue();
    }

    void write(Path file) throws IOException {
        TextFiles.replace(file, (JsonMapper.shared().writeValueAsString(this) + "\n").getBytes(UTF_8));
    }
}
