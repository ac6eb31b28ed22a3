package bench.source;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds and changes Jackson's version in {@code //DEPS} lines and poms. The kernel's {@code Json.java} decides that
 * version. A node may repeat it, but if it names another, JBang puts the jars of both on the class path.
 */
public final class JacksonVersion {
    private static final String IN_HEADER = "//DEPS[ \\t].*?tools\\.jackson\\.core:jackson-databind:";
    private static final String IN_POM =
            "<groupId>tools\\.jackson\\.\\w+</groupId>\\s*<artifactId>[\\w-]+</artifactId>\\s*<version>";
    private static final Pattern VERSION = Pattern.compile("(" + IN_HEADER + "|" + IN_POM + ")(\\d[\\w.-]*)");
    private static final Pattern LINE = Pattern.compile("^" + IN_HEADER + "\\S+\\n", Pattern.MULTILINE);

    private JacksonVersion() {}

    /** @throws IllegalArgumentException if the text names no version */
    public static String in(String text) {
        Matcher version = VERSION.matcher(text);
        if (!version.find()) {
            throw new IllegalArgumentException("the text names no version of Jackson");
        }
        return version.group(2);
    }

    public static String replace(String text, String version) {
        return VERSION.matcher(text).replaceAll(found -> Matcher.quoteReplacement(found.group(1) + version));
    }

    /** Returns a source without its {@code //DEPS} line for Jackson. */
    public static String withoutLine(String source) {
        return LINE.matcher(source).replaceFirst("");
    }
}
