package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's option reference says what {@code --help} says. */
class OptionReferenceTest {
    @Test
    void theStoredReferenceIsCurrent(@TempDir Path folder) throws IOException {
        Path generated = folder.resolve("options.adoc");
        Check.run("generate-reference", "--adoc", generated.toString()).passes();
        assertEquals(
                Files.readString(generated),
                Files.readString(Path.of("docs/measured/options.adoc")),
                "run ./jbang book --measure commands");
    }

    @Test
    void itEscapesMarkupAndOmitsHiddenVerbs() {
        String reference = OptionReference.of(Bench.commandLine().getCommandSpec());
        assertTrue(reference.contains("|`+[STAGE\\|FILE...]+` |"), reference);
        assertTrue(reference.contains("`+{stage}+`"), reference);
        assertFalse(reference.contains("compile-node"), reference);
    }
}
