package bench.explain.pitfall;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import sim.runtime.NodeCode;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.InvalidDefinitionException;

/** Names the part of a value at which Jackson gave up, as the source does: {@code Gossip.newValues[0]}. */
final class FailurePath {
    private FailurePath() {}

    static String of(Class<?> root, JacksonException failure) {
        var path = new StringBuilder(NodeCode.contains(root) ? root.getSimpleName() : "value");
        failure.getPath().forEach(step -> path.append(nameOf(step)));
        if (failure.getPath().isEmpty()
                && failure instanceof InvalidDefinitionException invalid
                && invalid.getType() != null) {
            // Jackson has rejected the declaration before it looked at the value.
            fieldThatMentions(root, invalid.getType().getRawClass())
                    .ifPresent(name -> path.append('.').append(name));
        }
        return path.toString();
    }

    private static String nameOf(JacksonException.Reference step) {
        String property = step.getPropertyName();
        if (property == null) {
            return step.getIndex() < 0 ? "" : "[" + step.getIndex() + "]";
        }
        if (step.from() == null || step.from() instanceof Map<?, ?>) {
            return "[" + property + "]";
        }
        Class<?> owner =
                step.from() instanceof Class<?> type ? type : step.from().getClass();
        return "."
                + OwnClasses.contentFields(owner).stream()
                        .map(Field::getName)
                        .filter(name -> OwnClasses.plain(name).equals(OwnClasses.plain(property)))
                        .findFirst()
                        .orElse(property);
    }

    private static Optional<String> fieldThatMentions(Class<?> owner, Class<?> type) {
        Pattern mention = Pattern.compile(Pattern.quote(type.getName()) + "(?![\\w$])");
        return OwnClasses.contentFields(owner).stream()
                .filter(field ->
                        mention.matcher(field.getGenericType().getTypeName()).find())
                .map(Field::getName)
                .findFirst();
    }
}
