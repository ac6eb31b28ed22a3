package node;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.impl.UnknownSerializer;

/** Refuses an object that has fields, but none that Jackson can see. Jackson would write it as {@code {}}. */
final class HiddenFields extends ValueSerializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public ValueSerializer<?> modifySerializer(
            SerializationConfig config, BeanDescription.Supplier type, ValueSerializer<?> standard) {
        return standard instanceof UnknownSerializer && hasState(type.getBeanClass()) ? new Refusal() : standard;
    }

    private static boolean hasState(Class<?> type) {
        return type != null
                && (Stream.of(type.getDeclaredFields()).anyMatch(HiddenFields::isState)
                        || hasState(type.getSuperclass()));
    }

    private static boolean isState(Field field) {
        return !Modifier.isStatic(field.getModifiers())
                && !Modifier.isTransient(field.getModifiers())
                && !field.isSynthetic()
                && !field.isAnnotationPresent(JsonIgnore.class);
    }

    private static final class Refusal extends ValueSerializer<Object> {
        @Override
        public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
            context.reportMappingProblem(
                    "the fields of %s do not survive JSON: make it a record",
                    value.getClass().getSimpleName());
        }
    }
}
