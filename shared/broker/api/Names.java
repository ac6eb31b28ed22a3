package broker.api;

import java.util.regex.Pattern;

/** The rule for names, which lets them appear in a URL without escaping. */
public final class Names {
    public static final String RULE =
            "1 to 100 ASCII letters, digits, '.', '_' and '-', starting with a letter, a digit or '_'";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,99}");

    private Names() {}

    public static boolean isValid(String text) {
        return text != null && NAME.matcher(text).matches();
    }
}
