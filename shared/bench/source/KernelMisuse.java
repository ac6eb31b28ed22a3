package bench.source;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts the compiler's errors about the kernel's generic methods into one sentence each. */
final class KernelMisuse {
    /** Captures the simple name of a record. */
    private static final String NAME = "(?:\\S+\\.)?([^\\s.,()<>]+)";

    private record Mistake(Pattern error, String sentence) {
        Mistake(String error, String sentence) {
            this(Pattern.compile(error, Pattern.DOTALL), sentence);
        }
    }

    private static final List<Mistake> MISTAKES = List.of(
            new Mistake(
                    "node\\.Node\\.<M,R>rpc\\(.*node\\.Request<R>\\s+lower bounds: " + NAME,
                    "rpc() waits for a reply, but %1$s is not a Request: declare it as a record that implements"
                            + " Request<%1$sOk>, or pass a Notice to send()."),
            new Mistake(
                    "method (?:send in class node\\.Node|node\\.Node\\.<M>send).*node\\.Notice\\s+lower bounds: "
                            + NAME,
                    "send() expects no reply, but %1$s is not a Notice: declare it as a record that implements Notice,"
                            + " or pass a Request to rpc()."),
            new Mistake(
                    "found for on\\(java\\.lang\\.Class<" + NAME
                            + ">.*(?:missing return value|void cannot be converted).*bounds: \\S*node\\.Notice",
                    "%s is not a Notice, so its handler must return the reply: end it with `return new ...;`."),
            new Mistake(
                    "infer type-variable\\(s\\) M,R.*void cannot be converted to \\S+\\." + NAME,
                    "the handler of a Request must return the reply: end it with `return new %s(...);`."));

    private KernelMisuse() {}

    /** Returns any other error as it is. */
    static String reword(String compilerError) {
        for (Mistake mistake : MISTAKES) {
            Matcher found = mistake.error().matcher(compilerError);
            if (found.find()) {
                return mistake.sentence().formatted(found.group(1));
            }
        }
        return compilerError;
    }
}
