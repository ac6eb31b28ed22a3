package tools;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** The option reference is valid AsciiDoc. MeasuredTest compares it with the manual. */
class OptionReferenceTest {
    @Test
    void itEscapesMarkupAndOmitsHiddenVerbs() {
        String reference = OptionReference.render();
        assertTrue(reference.contains("|`+[STAGE\\|FILE...]+` |"), reference);
        assertTrue(reference.contains("`+{stage}+`"), reference);
        assertFalse(reference.contains("compile-node"), reference);
    }
}
