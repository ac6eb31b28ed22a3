package site;

import java.util.regex.Pattern;

/** Undoes the wrapping of an explanation's paragraphs, for a page or a terminal of another width. */
final class Paragraphs {
    /** A paragraph continues below its label. Quoted source lines are indented less. */
    private static final Pattern CONTINUATION = Pattern.compile("\n {7,}(?=\\S)");

    private Paragraphs() {}

    /** Returns {@code console} with each paragraph from {@code Why} on as one line. */
    static String unwrapped(String console) {
        int why = console.indexOf("\n  Why: ");
        if (why < 0) {
            return console;
        }
        return console.substring(0, why)
                + CONTINUATION.matcher(console.substring(why)).replaceAll(" ");
    }
}
