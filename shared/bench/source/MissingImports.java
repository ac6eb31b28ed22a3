package bench.source;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import node.Node;

/** Names the import for a class of the kernel or of Jackson that the compiler could not find. */
final class MissingImports {
    /** What may come before a class's simple name in its binary name. */
    private static final List<String> PREFIXES = List.of(
            "node.",
            "node.Loop$",
            "kv.",
            "com.fasterxml.jackson.annotation.",
            "tools.jackson.databind.",
            "tools.jackson.databind.node.",
            "tools.jackson.databind.json.",
            "tools.jackson.databind.annotation.",
            "tools.jackson.databind.exc.",
            "tools.jackson.databind.module.",
            "tools.jackson.core.",
            "tools.jackson.core.type.");

    private static final Map<String, String> RENAMED_IN_JACKSON_3 = Map.of(
            "JsonProcessingException", "JacksonException",
            "JsonMappingException", "DatabindException",
            "TextNode", "StringNode",
            "JsonSerializer", "ValueSerializer",
            "JsonDeserializer", "ValueDeserializer");

    private static final Pattern JACKSON_2 = Pattern.compile("com\\.fasterxml\\.jackson\\.(?!annotation)");
    private static final Pattern CLASS_NAME = Pattern.compile("(?:^|\\.)(\\p{Lu}\\w*)");
    private static final Pattern MEMBER = Pattern.compile("(.*\\.)?\\p{Lu}\\w*\\..*");

    private MissingImports() {}

    /** Returns a line that follows the compiler's error, or the empty string. */
    static String advice(Diagnostic<?> error, NodeSource source) {
        boolean isUnknownPackage = error.getCode().equals("compiler.err.doesnt.exist");
        // In `RpcError.TIMEOT`, the compiler has found the class but not its member.
        Optional<String> declaration = MissingSources.unresolvedName(error, source)
                .filter(name -> isUnknownPackage || !MEMBER.matcher(name).matches())
                .flatMap(MissingImports::importFor);
        if (isUnknownPackage && JACKSON_2.matcher(error.getMessage(Locale.ROOT)).find()) {
            return "\nThe kernel has Jackson 3, whose packages begin with tools.jackson, as in tools.jackson.databind."
                    + declaration.map(line -> " Write: " + line).orElse("");
        }
        return declaration
                .map(line -> "\nIf you mean the class that comes with the kernel, write: " + line)
                .orElse("");
    }

    /** The name may be {@code RpcError}, {@code Json.MAPPER} or {@code node.Kv}. */
    private static Optional<String> importFor(String name) {
        Matcher className = CLASS_NAME.matcher(name);
        if (!className.find()) {
            return Optional.empty();
        }
        String simpleName = RENAMED_IN_JACKSON_3.getOrDefault(className.group(1), className.group(1));
        return PREFIXES.stream()
                .flatMap(prefix -> publicClass(prefix + simpleName))
                .map(Class::getCanonicalName)
                .findFirst()
                .map(qualified -> "import " + qualified + ";");
    }

    private static Stream<Class<?>> publicClass(String name) {
        try {
            Class<?> type = Class.forName(name, false, Node.class.getClassLoader());
            return Modifier.isPublic(type.getModifiers()) ? Stream.of(type) : Stream.empty();
        } catch (ClassNotFoundException | LinkageError _) {
            return Stream.empty();
        }
    }
}
