package bench.source;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts the compiler's errors about the kernel's generic methods into one sentence each. */
final class KernelMisuse {
    /** Captures the simple name of a record. */
    private static final String NAME = "(?:\\S+\\.)?([^\\s.,()<>]+)";

    private static final String ON = "found for on\\(java\\.lang\\.Class<" + NAME + ">";

    /** Captures the qualified and the simple name of a type that the compiler has tried as a message or a reply. */
    private static final Pattern INFERRED =
            Pattern.compile("(?:equality constraints|lower bounds|inferred): ((?:[\\w$]+\\.)*([\\w$]+))");

    private static final Pattern REPLY_OUT_OF_BOUNDS =
            Pattern.compile("type argument (?:[\\w$]+\\.)*([\\w$]+)\\S* is not within bounds of type-variable R$");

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
    static String reword(String compilerError, List<NodeSource> sources) {
        Optional<String> notRecord = findNotRecord(compilerError, sources);
        if (notRecord.isPresent()) {
            return "every message and every reply must be a record, but " + notRecord.get() + " is not one.";
        }
        for (Mistake mistake : MISTAKES) {
            Matcher found = mistake.error().matcher(compilerError);
            if (found.find()) {
                return mistake.sentence().formatted(found.group(1));
            }
        }
        return compilerError;
    }

    /** The compiler says only that a type is out of bounds, and not which bound it misses. The source shows that. */
    private static Optional<String> findNotRecord(String compilerError, List<NodeSource> sources) {
        Matcher reply = REPLY_OUT_OF_BOUNDS.matcher(compilerError);
        if (reply.find()) {
            return Optional.of(reply.group(1))
                    .filter(name -> isFound("Request<[\\w.]*" + Pattern.quote(name), sources));
        }
        if (!compilerError.contains("java.lang.Record")) {
            return Optional.empty();
        }
        return INFERRED.matcher(compilerError)
                .results()
                .filter(type -> type.group(1).startsWith("java.") || isDeclaredOtherwise(type.group(2), sources))
                .map(type -> type.group(2))
                .filter(name -> !name.equals("Record"))
                .findFirst();
    }

    private static boolean isDeclaredOtherwise(String name, List<NodeSource> sources) {
        return isDeclared("class|interface|enum", name, sources) && !isDeclared("record", name, sources);
    }

    private static boolean isDeclared(String keywords, String name, List<NodeSource> sources) {
        return isFound("\\b(" + keywords + ")\\s+" + Pattern.quote(name) + "\\b", sources);
    }

    private static boolean isFound(String regex, List<NodeSource> sources) {
        Pattern pattern = Pattern.compile(regex);
        return sources.stream()
                .anyMatch(source -> pattern.matcher(source.text()).find());
    }
}
