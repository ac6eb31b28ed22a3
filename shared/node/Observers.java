package node;

import java.util.function.Supplier;
import tools.jackson.core.JacksonException;

/** Reports to the calling thread's {@link KernelObserver}. Only a run that explains a failure has one. */
final class Observers {
    private static final KernelObserver NONE = new KernelObserver() {};
    private static final InheritableThreadLocal<KernelObserver> CURRENT = new InheritableThreadLocal<>();

    private Observers() {}

    static <T> T during(KernelObserver observer, Supplier<T> code) {
        CURRENT.set(observer);
        try {
            return code.get();
        } finally {
            CURRENT.remove();
        }
    }

    static KernelObserver current() {
        KernelObserver observer = CURRENT.get();
        return observer == null ? NONE : observer;
    }

    /** Runs a conversion from {@code value} to JSON, and reports how it ended. */
    static <J> J write(Object value, Supplier<J> conversion) {
        KernelObserver observer = current();
        try {
            J json = conversion.get();
            observer.wrote(value, json);
            return json;
        } catch (JacksonException e) {
            if (observer != NONE) {
                observer.failedToWrite(value, e, Remedies.orReason(e));
            }
            throw e;
        }
    }

    /** Runs a conversion from {@code json} to a value, and reports how it ended. */
    static <V> V read(Object json, Class<?> type, Supplier<V> conversion) {
        KernelObserver observer = current();
        try {
            V value = conversion.get();
            observer.read(json, type, value);
            return value;
        } catch (JacksonException e) {
            if (observer != NONE) {
                observer.failedToRead(json, type, e, Remedies.orReason(e));
            }
            throw e;
        }
    }
}
