package bench.explain.lines.mutation;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the methods that a call could have named instead: those of the same class with the same descriptor. */
final class Siblings {
    private static final int LIMIT = 5;

    /** Library classes whose methods neither block nor reach outside the node. */
    private static final Pattern HARMLESS = Pattern.compile("node\\.Node|kv\\.Kv|tools\\.jackson\\..*Node"
            + "|java\\.lang\\.(Math|Integer|Long|String)|java\\.time\\.\\w+"
            + "|java\\.util\\.((stream|concurrent\\.atomic)\\.)?[\\w$]+|java\\.util\\.concurrent\\.Concurrent\\w+");

    private static final Set<String> EXCLUDED =
            Set.of("main", "serve", "hashCode", "toString", "wait", "notify", "notifyAll");

    private Siblings() {}

    /** Returns the names of the siblings, the most similar first. */
    static List<String> of(Program program, ClassDesc owner, String name, MethodTypeDesc type, boolean isStatic) {
        if (name.startsWith("<") || name.contains("$")) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        ClassDesc current = owner;
        Optional<ClassModel> model = program.find(current);
        while (model.isPresent()) {
            for (MethodModel method : model.get().methods()) {
                if (method.methodTypeSymbol().equals(type) && method.flags().has(AccessFlag.STATIC) == isStatic) {
                    names.add(method.methodName().stringValue());
                }
            }
            current = Value.superclassOf(model.get());
            model = program.find(current);
        }
        names.addAll(inLibrary(current, type, isStatic));
        names.removeIf(other -> other.startsWith("<") || other.contains("$") || EXCLUDED.contains(other));
        return Spelling.nearest(name, names, LIMIT);
    }

    private static List<String> inLibrary(ClassDesc owner, MethodTypeDesc type, boolean isStatic) {
        String className = owner.packageName() + "." + owner.displayName();
        if (!HARMLESS.matcher(className).matches()) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        try {
            for (Method method : Class.forName(className).getMethods()) {
                if (method.getParameterCount() == type.parameterCount()
                        && Modifier.isStatic(method.getModifiers()) == isStatic
                        && descriptorOf(method).equals(type.descriptorString())) {
                    names.add(method.getName());
                }
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the node was compiled against " + className, e);
        }
        return names;
    }

    private static String descriptorOf(Method method) {
        return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .descriptorString();
    }
}
