package score;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A number or a duration in a node's code that can be varied.
 *
 * @param value in milliseconds, if it is a duration
 * @param start the index in the file's text at which the value's expression begins
 * @param end the index after that expression
 */
public record Constant(String name, Type type, BigDecimal value, Path file, int start, int end) {
    static final int NANOS_DIGITS = 6;

    /** The declared type, which decides what values are possible and how they are written. */
    public enum Type {
        INT,
        LONG,
        FLOAT,
        DOUBLE,
        DURATION;

        static Optional<Type> named(String declared) {
            return Optional.ofNullable(
                    switch (declared) {
                        case "int", "Integer" -> INT;
                        case "long", "Long" -> LONG;
                        case "float", "Float" -> FLOAT;
                        case "double", "Double" -> DOUBLE;
                        case "Duration", "java.time.Duration" -> DURATION;
                        default -> null;
                    });
        }

        public boolean isWhole() {
            return this == INT || this == LONG;
        }
    }

    /** Returns a number without trailing zeros or an exponent, so that equal values look and compare equal. */
    public static BigDecimal plain(BigDecimal number) {
        return new BigDecimal(number.stripTrailingZeros().toPlainString());
    }

    /** Returns {@code ms} for a duration, and otherwise an empty string. */
    public String unit() {
        return type == Type.DURATION ? "ms" : "";
    }

    /** Returns a value with its unit, such as {@code 330 ms}. */
    public String describe(BigDecimal amount) {
        return (amount.toPlainString() + " " + unit()).strip();
    }

    /**
     * Returns the Java expression that gives this constant another value.
     *
     * @throws ArithmeticException if its type cannot hold that value
     */
    String expression(BigDecimal other) {
        return switch (type) {
            case INT -> Integer.toString(other.intValueExact());
            case LONG -> other.longValueExact() + "L";
            case FLOAT -> other.toPlainString() + "f";
            case DOUBLE -> other.toPlainString() + "d";
            case DURATION ->
                "java.time.Duration.ofNanos("
                        + other.movePointRight(NANOS_DIGITS).longValueExact() + "L)";
        };
    }
}
