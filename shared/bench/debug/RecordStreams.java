package bench.debug;

import bench.workload.Workload;
import bench.workload.Workloads;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Copies a tree of records through a pipe to a child JVM with the same class path. This is Java serialization, except
 * that records need not be {@link Serializable}. It is not a stored format, and must never read a user's file.
 */
final class RecordStreams {
    private RecordStreams() {}

    static void write(Record value, OutputStream pipe) throws IOException {
        try (var out = new ProxyingStream(pipe)) {
            out.writeObject(value);
        }
    }

    static <R extends Record> R read(Class<R> type, InputStream pipe) throws IOException, ClassNotFoundException {
        try (var in = new ObjectInputStream(pipe)) {
            return type.cast(in.readObject());
        }
    }

    private static final class ProxyingStream extends ObjectOutputStream {
        ProxyingStream(OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object value) throws IOException {
            return switch (value) {
                case Serializable _ -> value;
                case Workload<?> workload -> new WorkloadProxy(workload.name());
                case Record record -> RecordProxy.of(record);
                case Optional<?> optional -> new OptionalProxy(optional.orElse(null));
                case List<?> list -> new ArrayList<>(list);
                default -> value;
            };
        }
    }

    private record WorkloadProxy(String name) implements Serializable {
        private Object readResolve() {
            return Workloads.named(name);
        }
    }

    private record OptionalProxy(Object value) implements Serializable {
        private Object readResolve() {
            return Optional.ofNullable(value);
        }
    }

    private record RecordProxy(Class<?> type, Object[] components) implements Serializable {
        static RecordProxy of(Record record) throws InvalidObjectException {
            var components = new ArrayList<>();
            try {
                for (RecordComponent component : record.getClass().getRecordComponents()) {
                    Method accessor = component.getAccessor();
                    accessor.setAccessible(true);
                    components.add(accessor.invoke(record));
                }
            } catch (ReflectiveOperationException e) {
                throw new InvalidObjectException("cannot read " + record.getClass(), e);
            }
            return new RecordProxy(record.getClass(), components.toArray());
        }

        private Object readResolve() throws InvalidObjectException {
            Class<?>[] parameters = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new);
            try {
                Constructor<?> canonical = type.getDeclaredConstructor(parameters);
                canonical.setAccessible(true);
                return canonical.newInstance(components);
            } catch (ReflectiveOperationException e) {
                throw new InvalidObjectException("cannot construct " + type, e);
            }
        }
    }
}
