import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import node.FatalError;

/**
 * Where the objects of a class keep their state, for a {@link Fingerprint}.
 *
 * @param fields those that are neither static nor transient, without any that the JDK hides
 */
record Layout(Kind kind, long nameHash, List<Field> fields) {
    enum Kind {
        /** It has fields or elements that can be read. */
        HAS_PARTS,
        PRIMITIVE_ARRAY,
        HAS_HASH_CODE,
        HAS_TEXT,

        /** Such as a lambda or a logger. */
        STATELESS
    }

    private static final List<Class<?>> CONTAINERS =
            List.of(Collection.class, Map.class, Map.Entry.class, AtomicReference.class, Object[].class);

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            String name = type.isHidden() ? "" : type.getSimpleName(); // A lambda has another name in each JVM.
            List<Field> fields = declaredFieldsOf(type).stream()
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
            return new Layout(kindOf(type), name.hashCode(), fields);
        }
    };

    static Layout of(Class<?> type) {
        return LAYOUTS.get(type);
    }

    boolean isOpaque() {
        return kind != Kind.HAS_PARTS;
    }

    private static Kind kindOf(Class<?> type) {
        if (CONTAINERS.stream().anyMatch(container -> container.isAssignableFrom(type))) {
            return Kind.HAS_PARTS;
        } else if (type.isArray()) {
            return Kind.PRIMITIVE_ARRAY;
        } else if (!isOfJdk(type)) {
            return type.isHidden() ? Kind.STATELESS : Kind.HAS_PARTS;
        } else if (RandomGenerator.class.isAssignableFrom(type)) {
            throw new FatalError("the state has a " + type.getSimpleName() + ", whose position no snapshot can save."
                    + " Keep a seed in a long, and create the generator in the handler");
        }
        return overrides(type, "hashCode")
                ? Kind.HAS_HASH_CODE
                : overrides(type, "toString") ? Kind.HAS_TEXT : Kind.STATELESS;
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    private static boolean overrides(Class<?> type, String name) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == 0)
                .anyMatch(method -> method.getDeclaringClass() != Object.class);
    }

    /** Includes static fields, and those of superclasses, but not the transient ones. */
    static List<Field> declaredFieldsOf(Class<?> type) {
        var fields = new ArrayList<Field>();
        for (Class<?> owner = type; owner != null && !isOfJdk(owner); owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (!field.isSynthetic() && !Modifier.isTransient(field.getModifiers())) {
                    field.setAccessible(true);
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
