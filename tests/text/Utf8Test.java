package text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Utf8Test {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "caf\u00e9\r\n\uD83D\uDE00\n", "a \0 and a \uFEFF inside"})
    void onlyTheByteOrderMarkIsRemoved(String text) throws IOException {
        Path file = folder.resolve("my text");
        assertEquals(text, Utf8.read(Files.writeString(file, text)));
        assertEquals(text, Utf8.read(Files.writeString(file, "\uFEFF" + text)));
        assertEquals(text, Utf8.lenient(Files.readAllBytes(file)));
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, n0", "x-UTF-16LE-BOM, n0", "UTF-16LE, n0", "UTF-16BE, n0", "UTF-32, n0", "Cp1252, caf\u00e9"})
    void anotherEncodingIsNamedAsTheCause(Charset encoding, String text) throws IOException {
        Path file = Files.writeString(folder.resolve("my text"), text, encoding);
        IOException refusal = assertThrows(Utf8.OtherEncodingException.class, () -> Utf8.read(file));
        assertEquals(file + ": this is not UTF-8 text. Save it with the encoding UTF-8.", refusal.getMessage());
    }

    @Test
    void lenientDecodingReplacesAnInvalidByte() {
        assertEquals("caf\uFFFD", Utf8.lenient("caf\u00e9".getBytes(ISO_8859_1)));
    }
}
