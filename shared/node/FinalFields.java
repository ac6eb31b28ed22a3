package node;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.impl.NullsConstantProvider;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Lets a final field keep its initial value if Jackson cannot read the value that was sent. Such a field often holds a
 * helper, such as a comparator or a {@code Random}, and is in the JSON only because it has a getter. If it holds data,
 * the judge reports the loss.
 */
final class FinalFields extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public BeanDeserializerBuilder updateBuilder(
            DeserializationConfig config, BeanDescription.Supplier description, BeanDeserializerBuilder builder) {
        var properties = new ArrayList<SettableBeanProperty>();
        builder.getProperties().forEachRemaining(properties::add);
        for (var property : properties) {
            if (isUnannotatedFinalField(config, property)) {
                SettableBeanProperty lenient = property.withValueDeserializer(new NullIfUnreadable(property.getType()))
                        .withNullProvider(NullsConstantProvider.skipper());
                builder.addOrReplaceProperty(lenient, true);
            }
        }
        return builder;
    }

    private static boolean isUnannotatedFinalField(DeserializationConfig config, SettableBeanProperty property) {
        return property.getMember() instanceof AnnotatedField field
                && Modifier.isFinal(field.getModifiers())
                && config.getAnnotationIntrospector().findNameForDeserialization(config, field) == null;
    }

    private static final class NullIfUnreadable extends ValueDeserializer<Object> {
        private final JavaType type;

        NullIfUnreadable(JavaType type) {
            this.type = type;
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            TokenBuffer json = context.bufferAsCopyOfValue(parser);
            try (JsonParser copy = json.asParserOnFirstToken(context)) {
                ValueDeserializer<Object> reader = context.findRootValueDeserializer(type);
                // Jackson would make a new, unseeded Random, because that class happens to look like a bean.
                boolean isJdkBean = reader instanceof BeanDeserializerBase
                        && type.getRawClass().getModule().isNamed();
                return isJdkBean ? null : reader.deserialize(copy, context);
            } catch (JacksonException _) {
                return null;
            }
        }

        @Override
        public Object deserializeWithType(JsonParser parser, DeserializationContext context, TypeDeserializer types) {
            return deserialize(parser, context);
        }
    }
}
