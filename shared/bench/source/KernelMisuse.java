package bench.source;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts the compiler's errors about the kernel's generic methods into one sentence each. */
final class KernelMisuse {
    /** Captures the simple name of a record. */
    private static final String NAME = "(?:\\S+\\.)?([^\\s.,()<>]+)";

    private static final String ON = "found for on\\(java\\.lang\\.Class<" + NAME + ">";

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
                    "send() takes a record that implements Notice, but %s is not one: pass a Request to rpc(), and"
                            + " return a reply from its handler."),
            new Mistake(
                    ON + ".*bounds: \\S*node\\.Request<R>.*(?:unexpected return value|not compatible with a void)",
                    "the handler returns a reply, but %1$s is not a Request: let it implement Request<%1$sOk>."),
            new Mistake(
                    ON
                            + ".*(?:missing return value|void cannot be converted).*(?:bounds:"
                            + " \\S*node\\.Notice|unexpected return value)",
                    "the handler of %1$s must return its reply on every path, unless %1$s implements Notice."),
            new Mistake(
                    "infer type-variable\\(s\\) M,R\\s+\\(argument mismatch; bad return type in lambda expression"
                            + "\\s+\\S+ cannot be converted to \\S+\\." + NAME,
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
