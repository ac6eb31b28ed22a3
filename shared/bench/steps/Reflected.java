package bench.steps;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sim.runtime.NodeCode;
import sim.runtime.Probes;

/** An object of a node's own classes, read by the starter's names. Each method may throw {@link NotTheStarter}. */
final class Reflected {
    private record Members(Map<String, Field> fields, Map<Signature, Method> methods) {}

    private record Signature(String name, int parameters) {}

    private static final ClassValue<Members> MEMBERS = new ClassValue<>() {
        @Override
        protected Members computeValue(Class<?> type) {
            var members = new Members(new HashMap<>(), new HashMap<>());
            for (Class<?> owner = type; NodeCode.contains(owner); owner = owner.getSuperclass()) {
                for (Field field : owner.getDeclaredFields()) {
                    field.setAccessible(true);
                    members.fields().put(field.getName(), field); // The given code's field wins over a subclass's.
                }
                for (Method method : owner.getDeclaredMethods()) {
                    method.setAccessible(true);
                    if (Stream.of(method.getParameterTypes()).allMatch(int.class::equals)) {
                        members.methods().put(new Signature(method.getName(), method.getParameterCount()), method);
                    }
                }
            }
            return members;
        }
    };

    private final Object target;
    private Members members;

    Reflected(Object target) {
        this.target = target;
    }

    Object target() {
        return target;
    }

    private Members members() {
        if (target == null) {
            throw new NotTheStarter("have null in one of the starter's fields");
        }
        if (members == null) {
            members = MEMBERS.get(target.getClass());
        }
        return members;
    }

    boolean has(String field) {
        return members().fields().containsKey(field);
    }

    Reflected get(String name) {
        Field field = members().fields().get(name);
        if (field == null) {
            throw new NotTheStarter("lack the starter's field " + name);
        }
        try {
            return new Reflected(field.get(target));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Calls a method that only reads, and that has no parameters but ints. */
    Reflected call(String name, Object... arguments) {
        Method method = members().methods().get(new Signature(name, arguments.length));
        if (method == null) {
            throw new NotTheStarter("lack the starter's method " + name);
        }
        return Probes.unobserved(() -> {
            try {
                return new Reflected(method.invoke(target, arguments));
            } catch (ReflectiveOperationException _) {
                throw new NotTheStarter("throw an exception from " + name);
            }
        });
    }

    <T> T as(Class<T> type) {
        if (!type.isInstance(target)) {
            throw new NotTheStarter("have another type where the starter has a " + type.getSimpleName());
        }
        return type.cast(target);
    }

    long number(String field) {
        return get(field).as(Number.class).longValue();
    }

    /** Returns a string, or the name of an enum constant, or "null". */
    String text(String field) {
        Reflected value = get(field);
        return switch (value.target) {
            case null -> "null";
            case Enum<?> constant -> constant.name();
            default -> value.as(String.class);
        };
    }

    List<?> list(String field) {
        return get(field).as(List.class);
    }

    Map<?, ?> map(String field) {
        return get(field).as(Map.class);
    }
}
