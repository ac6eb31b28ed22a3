package node;

import java.util.Optional;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ext.jdk8.Jdk8OptionalDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.type.ReferenceType;

/** Reads null as an empty {@code Optional}. Jackson would fill an {@code Optional<JsonNode>} with a {@code NullNode}. */
final class EmptyOptionals extends SimpleDeserializers {
    private static final long serialVersionUID = 1;

    @Override
    public ValueDeserializer<?> findReferenceDeserializer(
            ReferenceType type,
            DeserializationConfig config,
            BeanDescription.Supplier description,
            TypeDeserializer subtypes,
            ValueDeserializer<?> content) {
        return type.hasRawClass(Optional.class) ? new NullIsEmpty(type, subtypes, content) : null;
    }

    private static final class NullIsEmpty extends Jdk8OptionalDeserializer {
        NullIsEmpty(JavaType type, TypeDeserializer subtypes, ValueDeserializer<?> content) {
            super(type, null, subtypes, content);
        }

        @Override
        public Jdk8OptionalDeserializer withResolved(TypeDeserializer subtypes, ValueDeserializer<?> content) {
            return new NullIsEmpty(getValueType(), subtypes, content);
        }

        @Override
        public Optional<?> getNullValue(DeserializationContext context) {
            return Optional.empty();
        }
    }
}
