package testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Assertions about printed text. */
public final class Texts {
    private Texts() {}

    public static void assertContains(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), () -> "no \"" + part + "\" in: " + text);
        }
    }
}
