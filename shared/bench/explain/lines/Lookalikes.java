package bench.explain.lines;

import java.lang.classfile.ClassModel;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the methods and strings that are most easily confused with a given one. */
final class Lookalikes {
    private static final int LIMIT = 3;

    /** Library classes whose methods neither block nor reach outside the node. */
    private static final Pattern HARMLESS = Pattern.compile("node\\.Node|kv\\.Kv|java\\.lang\\.(Math|Integer|Long)"
            + "|java\\.time\\.\\w+|java\\.util\\.((stream|concurrent\\.atomic)\\.)?[\\w$]+");

    private static final Pattern NEVER_MEANT =
            Pattern.compile("<.*|.*\\$.*|main|serve|log|equals|hashCode|toString|wait|notify(All)?");

    private Lookalikes() {}

    /** Returns the other methods of {@code owner} with the same descriptor, the most similar name first. */
    static List<String> ofMethod(Program program, ClassDesc owner, String name, String descriptor) {
        List<String> names = new ArrayList<>();
        ClassDesc type = owner;
        while (program.classes.containsKey(type)) {
            ClassModel model = program.classes.get(type);
            model.methods().stream()
                    .filter(method -> method.methodType().equalsString(descriptor))
                    .forEach(method -> names.add(method.methodName().stringValue()));
            type = model.superclass().orElseThrow().asSymbol();
        }
        for (Method method : libraryMethods(type.packageName() + "." + type.displayName())) {
            MethodType signature = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
            if (signature.descriptorString().equals(descriptor)) {
                names.add(method.getName());
            }
        }
        names.removeIf(NEVER_MEANT.asMatchPredicate());
        return NEVER_MEANT.matcher(name).matches() ? List.of() : of(name, names);
    }

    private static Method[] libraryMethods(String className) {
        try {
            return HARMLESS.matcher(className).matches()
                    ? Class.forName(className).getMethods()
                    : new Method[0];
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the node was compiled against " + className, e);
        }
    }

    /** Returns a few candidates other than {@code word}, the most similar first. */
    static List<String> of(String word, Collection<String> candidates) {
        return candidates.stream()
                .filter(candidate -> !candidate.equals(word))
                .distinct()
                .sorted()
                .sorted(Comparator.comparingDouble(candidate -> -similarity(word, candidate)))
                .limit(LIMIT)
                .toList();
    }

    /** Returns the share of characters that agree, counted from the start and again from the end. */
    static double similarity(String first, String second) {
        int equal = 0;
        for (int i = 0; i < Math.min(first.length(), second.length()); i++) {
            equal += first.charAt(i) == second.charAt(i) ? 1 : 0;
            equal += first.charAt(first.length() - 1 - i) == second.charAt(second.length() - 1 - i) ? 1 : 0;
        }
        return (double) equal / (first.length() + second.length());
    }
}
