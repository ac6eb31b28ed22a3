package bench.source;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.constantpool.PoolEntry;

/** Makes a class file use one class wherever it names another: in calls, casts, and the types of fields and methods. */
final class ClassRenaming {
    private static final int MAGIC_AND_VERSION_BYTES = 8;

    private ClassRenaming() {}

    /** All names are in the constant pool, and the rest of the file refers to them by index, so it stays as it is. */
    static byte[] apply(byte[] classFile, Class<?> from, Class<?> to) {
        var renamed = new ByteArrayOutputStream();
        try (var in = new DataInputStream(new ByteArrayInputStream(classFile));
                var out = new DataOutputStream(renamed)) {
            out.write(in.readNBytes(MAGIC_AND_VERSION_BYTES));
            int slots = in.readUnsignedShort();
            out.writeShort(slots);
            int slot = 1;
            while (slot < slots) {
                int tag = in.readUnsignedByte();
                out.writeByte(tag);
                if (tag == PoolEntry.TAG_UTF8) {
                    out.writeUTF(in.readUTF().replace(internalName(from), internalName(to)));
                } else {
                    out.write(in.readNBytes(bytesOfEntry(tag)));
                }
                slot += tag == PoolEntry.TAG_LONG || tag == PoolEntry.TAG_DOUBLE ? 2 : 1;
            }
            in.transferTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return renamed.toByteArray();
    }

    private static int bytesOfEntry(int tag) {
        return switch (tag) {
            case PoolEntry.TAG_CLASS,
                    PoolEntry.TAG_STRING,
                    PoolEntry.TAG_METHOD_TYPE,
                    PoolEntry.TAG_MODULE,
                    PoolEntry.TAG_PACKAGE -> 2;
            case PoolEntry.TAG_METHOD_HANDLE -> 3;
            case PoolEntry.TAG_LONG, PoolEntry.TAG_DOUBLE -> 8;
            default -> 4;
        };
    }

    private static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }
}
