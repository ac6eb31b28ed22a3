package bench.explain.pitfall;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import sim.runtime.NodeCode;

/** Inspects a node's own classes. Each node may have loaded its own copy of a class, so classes are compared by name. */
final class OwnClasses {
    private static final ClassValue<List<Field>> CONTENT_FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<String> ignored = ignoredNames(type);
            return withOwnSuperclasses(type)
                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                    .filter(field -> isContent(field) && !ignored.contains(plain(field.getName())))
                    .toList();
        }
    };

    private OwnClasses() {}

    /** Returns the fields that are meant to travel: all but those that the author has marked as staying behind. */
    static List<Field> contentFields(Class<?> type) {
        return CONTENT_FIELDS.get(type);
    }

    /** Reads a record's field through its accessor, which may return something else, such as a sorted copy. */
    static Object read(Field field, Object owner) {
        try {
            if (owner instanceof Record) {
                Method accessor = owner.getClass().getDeclaredMethod(field.getName());
                accessor.setAccessible(true);
                return accessor.invoke(owner);
            }
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    static boolean definesEquality(Class<?> type) {
        return !type.isRecord() && declares(type, "equals") && declares(type, "hashCode");
    }

    static boolean isSame(Class<?> one, Class<?> other) {
        return one.getName().equals(other.getName());
    }

    static boolean isSubtype(Class<?> type, Class<?> parent) {
        return isSame(type, parent)
                || Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .anyMatch(direct -> isSubtype(direct, parent));
    }

    /** Returns a name without case and underscores, so that a field's equals that of its JSON property. */
    static String plain(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    private static boolean isContent(Field field) {
        return !Modifier.isStatic(field.getModifiers())
                && !Modifier.isTransient(field.getModifiers())
                && !field.isSynthetic()
                && !field.isAnnotationPresent(JsonIgnore.class);
    }

    private static List<String> ignoredNames(Class<?> type) {
        Stream<String> ofMethods = methods(type)
                .filter(method -> method.isAnnotationPresent(JsonIgnore.class))
                .map(method -> method.getName().replaceFirst("^(get|is|set)(?=\\p{Lu})", ""));
        Stream<String> ofClasses = withOwnSuperclasses(type)
                .map(each -> each.getAnnotation(JsonIgnoreProperties.class))
                .filter(Objects::nonNull)
                .flatMap(annotation -> Stream.of(annotation.value()));
        return Stream.concat(ofMethods, ofClasses).map(OwnClasses::plain).toList();
    }

    private static boolean declares(Class<?> type, String name) {
        return methods(type).anyMatch(method -> method.getName().equals(name));
    }

    private static Stream<Method> methods(Class<?> type) {
        return withOwnSuperclasses(type).flatMap(each -> Stream.of(each.getDeclaredMethods()));
    }

    private static Stream<Class<?>> withOwnSuperclasses(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null && NodeCode.contains(each), Class::getSuperclass);
    }
}
