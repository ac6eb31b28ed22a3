package workshop.notebook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import score.Markup;

class GeneratedPartTest {
    private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void writePage() {
        file = folder.resolve("3d.adoc");
        write("old table\n");
    }

    private boolean write(String content) {
        return new GeneratedPart(file, Markup.ASCIIDOC)
                .draft("Above\n\n", content, "\nBelow\n")
                .write();
    }

    private String edit(UnaryOperator<String> change) throws IOException {
        Files.writeString(file, change.apply(bytes()), ISO_8859_1);
        return bytes();
    }

    private String bytes() throws IOException {
        return Files.readString(file, ISO_8859_1);
    }

    private static String withoutChecksum(String page) {
        return page.replaceFirst("score:end \\w{8}", "score:end");
    }

    static List<Named<UnaryOperator<String>>> harmlessEdits() {
        return List.of(
                Named.of("CRLF", page -> page.replace("\n", "\r\n")),
                Named.of("byte order mark", page -> BYTE_ORDER_MARK + page),
                Named.of("marker after the mark", page -> page.replace("Above\n\n", BYTE_ORDER_MARK)),
                Named.of("Latin-1", page -> page.replace("Above", "caf\u00e9 \u0085")),
                Named.of("no final newline", String::strip),
                Named.of("text on the markers", page -> page.replaceAll("(score:.*)", "$1 mine")));
    }

    @ParameterizedTest
    @MethodSource("harmlessEdits")
    void onlyThePartChanges(UnaryOperator<String> change) throws IOException {
        String edited = edit(change);

        assertTrue(write("new table\n"));
        assertEquals(withoutChecksum(edited).replace("old table", "new table"), withoutChecksum(bytes()));
        assertFalse(write("new table\n"));
    }

    static List<Named<UnaryOperator<String>>> damage() {
        return List.of(
                Named.of("text inside", page -> page.replace("old table", "old table\nMy thought")),
                Named.of("no begin", page -> page.replaceFirst("// score:begin.*", "")),
                Named.of("no end", page -> page.replaceFirst("// score:end.*", "")),
                Named.of("no checksum", GeneratedPartTest::withoutChecksum),
                Named.of("two parts", page -> page + page),
                Named.of("end moved down", page -> page.replaceFirst("(?s)(// score:end \\w+\n)(.*)", "$2$1")),
                Named.of("end moved up", page -> page.replaceFirst("(?s)(.*)(// score:end \\w+\n)", "$2$1")));
    }

    @ParameterizedTest
    @MethodSource("damage")
    void aDamagedPageIsLeftAlone(UnaryOperator<String> change) throws IOException {
        String edited = edit(change);

        UserError refusal = assertThrows(UserError.class, () -> write("new table\n"));
        assertTrue(refusal.getMessage().matches(".*3d.adoc:\\d+: this page is unchanged.*"), refusal::getMessage);
        assertEquals(edited, bytes());
    }

    @Test
    void anEmptiedPartIsFilledAgain() throws IOException {
        String original = bytes();
        edit(page -> page.replace("\nold table\n\n", ""));

        write("old table\n");
        assertEquals(original, bytes());
    }

    @Test
    void aPageWithoutMarkersGetsThePartAtItsEnd() throws IOException {
        String edited = edit(page -> page.replaceAll("// score:.*", ""));

        write("new table\n");
        assertTrue(bytes().startsWith(edited));
        assertTrue(bytes().contains("new table"));
    }

    @Test
    void aMergeConflictIsCalledByItsName() throws IOException {
        edit(page -> page.replace("old table", "<<<<<<< HEAD\nours\n=======\ntheirs\n>>>>>>> other"));

        UserError refusal = assertThrows(UserError.class, () -> write("new table\n"));
        assertTrue(refusal.getMessage().contains("3d.adoc:5: this file has a merge conflict"), refusal::getMessage);
    }

    @Test
    void utf16IsRefused() throws IOException {
        Files.writeString(file, "Mine", UTF_16);

        assertThrows(UserError.class, () -> write("new table\n"));
        assertArrayEquals("Mine".getBytes(UTF_16), Files.readAllBytes(file));
    }

    @Test
    void aLinkStaysALink() throws IOException {
        Path target = Files.move(file, folder.resolve("elsewhere.adoc"));
        Files.createSymbolicLink(file, target);

        write("new table\n");
        assertTrue(Files.isSymbolicLink(file));
        assertTrue(Files.readString(target).contains("new table"));
    }
}
