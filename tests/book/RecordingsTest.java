package book;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import scenarios.Recordings;
import site.RecordingFile;
import site.ScenarioRecordings;
import tools.jackson.databind.json.JsonMapper;

/** Plays every scenario and explores every puzzle, because the site trusts their stored recordings. */
class RecordingsTest {
    private static final Path ROOT = Path.of("").toAbsolutePath();

    /** Recording fails if a caption is false, if a wrong design cannot be broken, or if a solution can. */
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios.Recordings#names")
    void theStoredRecordingIsWhatTheSimulatorRecords(String name) throws Exception {
        String output = JsonMapper.shared().writeValueAsString(new Recordings(ROOT).record(name));
        RecordingFile fresh = RecordingFile.of(JsonMapper.shared().readTree(output));

        assertTrue(
                new ScenarioRecordings(ROOT).stored(name).filter(fresh::equals).isPresent(),
                "the recording " + name + " is stale: run ./jbang book --measure index");
    }
}
