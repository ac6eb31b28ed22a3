package node;

/**
 * The files behind a {@link Disk}, as a {@link Driver} provides them. The disk has validated all arguments, and its
 * methods say what these do. An implementation must not keep the arrays that it is given.
 */
public interface Storage {
    byte[] read(String file);

    long size(String file);

    void append(String file, byte[] bytes);

    /** The size is less than the file's current size. */
    void truncate(String file, long size);

    void replace(String file, byte[] bytes);

    /** Starts to make all earlier writes durable, and completes {@code done} in a later task of the node's loop. */
    void sync(Loop.Await<Void> done);
}
