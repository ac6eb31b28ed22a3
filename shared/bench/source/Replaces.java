package bench.source;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a public static method that a simulated node calls in place of the JDK's. See {@link Substitutes}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Replaces {
    /** The JDK classes that declare the original. */
    Class<?>[] value();

    Kind kind() default Kind.STATIC;

    enum Kind {
        /** The original has the same name and parameters. */
        STATIC,

        /** The original has the same name, and its receiver is the substitute's first parameter. */
        INSTANCE,

        /** The original is the constructor with the same parameters. */
        CONSTRUCTOR
    }
}
