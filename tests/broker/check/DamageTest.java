package broker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class DamageTest {
    @TempDir
    private Path data;

    private Path log;
    private Path segment;
    private Path otherLog;

    @BeforeEach
    void writeTwoGroups() throws IOException {
        otherLog = write("groups/a/current/log_inprogress_0", "xyz");
        log = write("groups/b/current/log_inprogress_0", "ABC");
        segment = write("groups/b/sm/0.segment", "ABCD");
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheGroupWithTheRecordIsDamaged(Damage damage) throws IOException {
        assertEquals(log, damage.applyTo(data, "B"));
        assertEquals("xyz", Files.readString(otherLog));
    }

    @ParameterizedTest
    @CsvSource({"TRUNCATE_LOG, 41", "ZERO_LOG, 410000", "FLIP_BYTE, 41bd43"})
    void damageBeginsAtTheRecord(Damage damage, String bytesAfter) throws IOException {
        assertEquals(bytesAfter, HexFormat.of().formatHex(Files.readAllBytes(damage.applyTo(data, "B"))));
    }

    @Test
    void deletingTheLogKeepsTheSegments() throws IOException {
        Damage.DELETE_LOG.applyTo(data, "B");
        assertFalse(Files.exists(log));
        assertTrue(Files.exists(segment));
    }

    @Test
    void deletingTheGroupRemovesItsDirectory() throws IOException {
        Damage.DELETE_GROUP.applyTo(data, "B");
        assertFalse(Files.exists(data.resolve("groups/b")));
    }

    @Test
    void aRecordThatIsInNoLogIsAnError() {
        var error = assertThrows(IOException.class, () -> Damage.FLIP_BYTE.applyTo(data, "D"));
        assertEquals("no Raft log holds the record D", error.getMessage());
    }

    private Path write(String name, String content) throws IOException {
        var file = data.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }
}
