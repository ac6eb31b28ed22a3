package node;

import java.lang.reflect.Modifier;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.MismatchedInputException;

/** Says how to declare a type that Jackson cannot convert. The node's log and the judge use the same words. */
final class Remedies {
    private Remedies() {}

    /** Returns nothing unless the declaration is at fault. It is not if, say, a client sent a string for a number. */
    static Optional<String> of(JacksonException failure) {
        String text = String.valueOf(failure.getOriginalMessage());
        if (text.startsWith("Cannot find a (Map) Key")) {
            return Optional.of("The keys of a map must be strings, numbers or enums. Send a list of records instead.");
        }
        return unconstructible(failure, text).map(Remedies::forType);
    }

    /** Returns the remedy, or else the reason for the failure, as a sentence. */
    static String orReason(JacksonException failure) {
        return of(failure)
                .or(() -> NullComponent.of(failure).map(NullComponent::remedy))
                .orElseGet(() -> "The reason is that " + Misfit.tell(failure) + ".");
    }

    private static Optional<Class<?>> unconstructible(JacksonException failure, String text) {
        if (failure instanceof InvalidDefinitionException invalid && invalid.getType() != null) {
            Class<?> type = invalid.getType().getRawClass();
            return type.isRecord() ? Optional.empty() : Optional.of(type);
        }
        if (failure instanceof MismatchedInputException mismatch && text.startsWith("Cannot construct instance")) {
            return Optional.<Class<?>>ofNullable(mismatch.getTargetType())
                    .filter(type -> !type.isRecord() && !isOfJdk(type));
        }
        return Optional.empty();
    }

    private static String forType(Class<?> type) {
        String name = type.getSimpleName();
        if (isOfJdk(type)) {
            return name + " does not survive JSON. Send its content as a List, a string or a number.";
        }
        if (!Modifier.isAbstract(type.getModifiers())) {
            return name + " does not survive JSON. Make it a record.";
        }
        return "JSON does not say which kind of " + name + " a value is. "
                + (type.isSealed() ? "Annotate " + name : "Make " + name + " sealed, and annotate it")
                + " with @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME), from com.fasterxml.jackson.annotation.";
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getModule().isNamed();
    }
}
