package node;

import java.util.function.Function;

/** Computes a value once per class. */
final class ClassCache<T> extends ClassValue<T> {
    private final Function<Class<?>, T> compute;

    ClassCache(Function<Class<?>, T> compute) {
        this.compute = compute;
    }

    @Override
    protected T computeValue(Class<?> type) {
        return compute.apply(type);
    }
}
