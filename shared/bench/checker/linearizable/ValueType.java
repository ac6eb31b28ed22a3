package bench.checker.linearizable;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What reflection says about the class of a user's value.
 *
 * @param isPlain whether its instances are immutable, and its {@code equals} is exact
 * @param comparesItself false only for a record whose {@code equals} the compiler wrote
 * @param fields all its fields, if they can be read
 * @param missing the methods that it should override, but does not
 */
record ValueType(boolean isPlain, boolean comparesItself, Optional<List<Field>> fields, Set<Comparison> missing) {
    enum Comparison {
        EQUALS,
        HASH_CODE;

        @Override
        public String toString() {
            return this == EQUALS ? "equals" : "hashCode";
        }
    }

    private static final Set<Class<?>> SCALARS = Set.of(String.class, Boolean.class, Integer.class, Long.class);

    private static final ClassValue<ValueType> TYPES = new ClassValue<>() {
        @Override
        protected ValueType computeValue(Class<?> type) {
            return inspect(type);
        }
    };

    static ValueType of(Object value) {
        return TYPES.get(value.getClass());
    }

    private static ValueType inspect(Class<?> type) {
        Set<Comparison> missing = EnumSet.noneOf(Comparison.class);
        Method equals = method(type, "equals", Object.class);
        // A bare Object can only be meant as a token, which is equal to itself alone.
        if (type != Object.class && equals.getDeclaringClass() == Object.class) {
            missing.add(Comparison.EQUALS);
        }
        if (type != Object.class && method(type, "hashCode").getDeclaringClass() == Object.class) {
            missing.add(Comparison.HASH_CODE);
        }
        boolean inheritsNoFields = type.isRecord() || type.getSuperclass() == Object.class;
        List<Field> fields = Stream.of(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
        if (!inheritsNoFields || fields.stream().anyMatch(field -> !field.trySetAccessible())) {
            return new ValueType(isScalar(type), true, Optional.empty(), missing);
        }
        // The compiler makes its equals final, and programmers hardly ever do.
        boolean comparesItself = !type.isRecord() || !Modifier.isFinal(equals.getModifiers());
        boolean hasOnlyScalars = fields.stream().map(Field::getType).allMatch(ValueType::isScalar);
        return new ValueType(
                comparesItself ? isScalar(type) : hasOnlyScalars, comparesItself, Optional.of(fields), missing);
    }

    private static boolean isScalar(Class<?> type) {
        return type.isPrimitive() || type.isEnum() || SCALARS.contains(type);
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters) {
        try {
            return type.getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every class has " + name, e);
        }
    }

    Optional<List<Object>> valuesOfFields(Object instance) {
        return fields.map(declared -> {
            List<Object> components = new ArrayList<>(declared.size());
            for (Field field : declared) {
                try {
                    components.add(field.get(instance));
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(field + " was made accessible", e);
                }
            }
            return components;
        });
    }
}
