package bench.steps;

import bench.source.Starter;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import node.Notice;
import node.Request;
import sim.runtime.NodeCode;

/**
 * A declaration in a node's code. Each method throws {@link NotTheStarter} if it does not find what it is asked for.
 *
 * @param path names it in a remark, as in {@code RequestVote.term}. It is empty for the node itself.
 */
record Shape(String path, Type declared) {
    /** By name, the records that a node's classes declare or handle. A subclass's record wins. */
    private static final ClassValue<Map<String, Class<?>>> RECORDS = new ClassValue<>() {
        @Override
        protected Map<String, Class<?>> computeValue(Class<?> node) {
            var records = new HashMap<String, Class<?>>();
            for (Class<?> owner : lineage(node)) {
                Stream<Class<?>> handled =
                        Stream.of(owner.getDeclaredMethods()).flatMap(method -> Stream.of(method.getParameterTypes()));
                Stream.concat(Stream.of(owner.getDeclaredClasses()), handled)
                        .filter(Class::isRecord)
                        .forEach(type -> records.putIfAbsent(type.getSimpleName(), type));
            }
            return records;
        }
    };

    static Shape ofNode(Class<?> node) {
        return new Shape("", node);
    }

    /** Returns a class and its superclasses, as far as they are the node's own code. */
    static List<Class<?>> lineage(Class<?> type) {
        return Stream.<Class<?>>iterate(type, owner -> owner != null && NodeCode.contains(owner), Class::getSuperclass)
                .toList();
    }

    /** Returns the instance fields of a class. Those of the given code come before a subclass's. */
    static List<Field> fieldsOf(Class<?> type) {
        return lineage(type).reversed().stream()
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                .toList();
    }

    /** Returns the class of the values in a map, a list, an array or an {@code Optional}, and otherwise the class itself. */
    static Class<?> contentOf(Type type) {
        return switch (type) {
            case ParameterizedType generic ->
                rawClassOf(List.of(generic.getActualTypeArguments()).getLast());
            case Class<?> plain -> plain.isArray() ? plain.componentType() : plain;
            default -> Object.class;
        };
    }

    private static Class<?> rawClassOf(Type type) {
        return switch (type) {
            case ParameterizedType generic -> rawClassOf(generic.getRawType());
            case Class<?> plain -> plain;
            default -> Object.class;
        };
    }

    /** See {@link #contentOf}. */
    Class<?> type() {
        return contentOf(declared);
    }

    /** The field may also hold its value in an {@code Optional}. */
    Shape field(Starter name) {
        String fieldPath = path.isEmpty() ? name.member() : path + "." + name.member();
        Field field = fieldsOf(type()).stream()
                .filter(each -> each.getName().equals(name.member()))
                .findFirst()
                .orElseThrow(() -> lack("field " + fieldPath));
        var shape = new Shape(fieldPath, field.getGenericType());
        shape.requireType(name.mayHave(field.getType() == Optional.class ? shape.type() : field.getType()));
        return shape;
    }

    /** Returns the method's result. */
    Shape method(Starter name) {
        return lineage(type()).stream()
                .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
                .filter(method -> method.getName().equals(name.member()))
                .map(method -> new Shape(method.getReturnType().getSimpleName(), method.getReturnType()))
                .min(Comparator.comparing(Shape::path))
                .orElseThrow(() -> lack("method " + name.member()));
    }

    Shape superclass(Starter name) {
        return lineage(type()).stream()
                .filter(owner -> owner.getSimpleName().endsWith(name.className()))
                .findFirst()
                .map(Shape::ofNode)
                .orElseThrow(() -> lack("class " + name.className()));
    }

    Optional<Shape> findRecord(Starter name) {
        return Optional.ofNullable(RECORDS.get(type()).get(name.className()))
                .map(found -> new Shape(name.className(), found));
    }

    Shape record(Starter name) {
        return findRecord(name).orElseThrow(() -> lack("message " + name.className()));
    }

    Shape notice(Starter name) {
        Shape message = record(name);
        if (!Notice.class.isAssignableFrom(message.type())) {
            throw new NotTheStarter("do not send " + message.path + " as a Notice");
        }
        return message;
    }

    /** Returns the reply to this request. */
    Shape reply() {
        return Stream.of(type().getGenericInterfaces())
                .filter(parent -> rawClassOf(parent) == Request.class)
                .map(Shape::contentOf)
                .findFirst()
                .map(reply -> new Shape(reply.getSimpleName(), reply))
                .orElseThrow(() -> lack("reply to " + path));
    }

    void require(Starter... fields) {
        Stream.of(fields).forEach(this::field);
    }

    void requireOnly(Starter... fields) {
        require(fields);
        requireType(fieldsOf(type()).size() == fields.length);
    }

    /** Anything more in a reply could say that the request was refused. */
    void requireOnlyAResult() {
        List<Field> fields = fieldsOf(type());
        requireType(fields.size() == 1 && fields.getFirst().getType().isRecord());
    }

    void requireMapOf(Class<?> keys, Class<?> values) {
        requireType(Map.class.isAssignableFrom(rawClassOf(declared))
                && declared instanceof ParameterizedType map
                && map.getActualTypeArguments()[0] == keys
                && values.isAssignableFrom(type()));
    }

    /** The constant may be in any case. A second one, such as {@code NEW_LEADER}, would leave its meaning open. */
    void requireConstant(Starter name) {
        requireType(type().isEnum());
        List<String> similar = constants().stream()
                .filter(constant -> constant.contains(name.name()))
                .toList();
        if (!similar.equals(List.of(name.name()))) {
            throw new NotTheStarter("do not have exactly one constant like " + name + " for " + path);
        }
    }

    void requireConstantOrOpposite(Starter name) {
        requireConstant(name);
        requireType(constants().size() == 2);
    }

    private List<String> constants() {
        return Stream.of(type().getDeclaredFields())
                .filter(Field::isEnumConstant)
                .map(constant -> constant.getName().toUpperCase(Locale.ROOT))
                .toList();
    }

    private void requireType(boolean isRecognised) {
        if (!isRecognised) {
            throw new NotTheStarter("declare " + path + " differently from the starter");
        }
    }

    private static NotTheStarter lack(String what) {
        return new NotTheStarter("lack the starter's " + what);
    }
}
