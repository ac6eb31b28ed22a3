package sim.engine;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.ObjIntConsumer;
import java.util.random.RandomGenerator;

/** One file of a {@link SimulatedDisk}: its durable contents, and the writes that a crash could still undo. */
final class SimulatedFile {
    /** A change to a file. */
    sealed interface Write {}

    record Append(byte[] bytes) implements Write {}

    record Truncate(int size) implements Write {}

    record Replace(byte[] bytes) implements Write {}

    private record Unsynced(long sequence, Write write) {}

    private static final class Contents {
        private byte[] buffer = new byte[0];
        private int size;

        void apply(Write write) {
            switch (write) {
                case Append(byte[] bytes) -> append(bytes);
                case Truncate(int newSize) -> size = newSize;
                case Replace(byte[] bytes) -> {
                    size = 0;
                    append(bytes);
                }
            }
        }

        private void append(byte[] bytes) {
            if (size + bytes.length > buffer.length) {
                buffer = Arrays.copyOf(buffer, Math.max(size + bytes.length, 2 * buffer.length));
            }
            System.arraycopy(bytes, 0, buffer, size, bytes.length);
            size += bytes.length;
        }

        byte[] toBytes() {
            return Arrays.copyOf(buffer, size);
        }
    }

    private final Contents durable = new Contents();
    private final Contents visible = new Contents();
    private final Deque<Unsynced> unsynced = new ArrayDeque<>();
    private final ObjIntConsumer<byte[]> onDurable;

    /** @param onDurable gets the bytes that have become durable, and their offset, which is 0 unless they are appended */
    SimulatedFile(ObjIntConsumer<byte[]> onDurable) {
        this.onDurable = onDurable;
    }

    private void makeDurable(Write write) {
        durable.apply(write);
        if (write instanceof Append(byte[] bytes)) {
            onDurable.accept(bytes, durable.size - bytes.length);
        } else {
            onDurable.accept(durable.toBytes(), 0);
        }
    }

    byte[] read() {
        return visible.toBytes();
    }

    int size() {
        return visible.size;
    }

    /** Applies a write. Sequence numbers must grow. */
    void write(long sequence, Write write) {
        visible.apply(write);
        unsynced.add(new Unsynced(sequence, write));
    }

    /** Makes the writes up to and including {@code sequence} durable. */
    void syncUpTo(long sequence) {
        while (!unsynced.isEmpty() && unsynced.peek().sequence() <= sequence) {
            makeDurable(unsynced.poll().write());
        }
    }

    /** Keeps a random prefix of the unsynced writes. If the first lost write is an append, it may keep a part of it. */
    void crash(RandomGenerator random) {
        int kept = random.nextInt(unsynced.size() + 1);
        for (int i = 0; i < kept; i++) {
            makeDurable(unsynced.poll().write());
        }
        if (!unsynced.isEmpty() && unsynced.peek().write() instanceof Append(byte[] bytes)) {
            boolean isTorn = bytes.length > 0 && random.nextBoolean();
            if (isTorn) {
                makeDurable(new Append(Arrays.copyOf(bytes, random.nextInt(bytes.length))));
            }
        }
        unsynced.clear();
        visible.apply(new Replace(durable.toBytes()));
    }
}
