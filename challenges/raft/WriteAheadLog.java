import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;
import node.Disk;
import node.Json;
import node.Mutex;
import node.Node;

/**
 * A file of records, from which a node rebuilds its state after a crash. The first line names the format. Each further
 * line has a checksum, a record's type and its JSON, all in ASCII:
 *
 * <pre>
 * write-ahead log, format 2
 * 93833ecb term_and_vote {"term":1,"voted_for":"n2"}
 * </pre>
 *
 * <p>A crash can leave a part of the last line, a <i>torn write</i>. That line was never synced, so the node has
 * promised nothing that depends on it, and recovery removes it.
 */
final class WriteAheadLog {
    private static final String HEADER = "write-ahead log, format 2\n";

    /** Format 1 has the same lines, but some of their records have other fields. */
    private static final String FORMAT_1_HEADER = "write-ahead log, format 1\n";

    private final Disk disk;
    private final String file;
    private final Mutex oneSyncAtATime;
    private final Map<String, Consumer<String>> recoveryHandlers = new HashMap<>();
    private final Map<String, UnaryOperator<String>> upgrades = new HashMap<>();
    private boolean isRecovered;
    private long writes;
    private long syncedWrites;

    WriteAheadLog(Node node, String file) {
        this.disk = new Disk(node);
        this.file = file;
        this.oneSyncAtATime = new Mutex(node);
    }

    // tag::append[]
    /** Adds a record, which is durable only after the next {@link #sync}. */
    void append(Record record) {
        requireRecovered();
        disk.append(file, line(record).getBytes(ISO_8859_1));
        writes++;
    }

    private static String line(Record record) {
        String content = Json.typeOf(record.getClass()) + " " + Json.toText(record);
        return checksum(content) + " " + content + "\n";
    }
    // end::append[]

    /** Replaces all records. A crash before the next {@link #sync} leaves either the old ones or the new ones. */
    void replace(List<Record> records) {
        requireRecovered();
        var text = new StringJoiner("", HEADER, "");
        records.forEach(record -> text.add(line(record)));
        disk.replace(file, text.toString().getBytes(ISO_8859_1));
        writes++;
    }

    // tag::sync[]
    /**
     * Awaits the moment at which all records so far are durable. This is <i>group commit</i>: while one sync is under
     * way, later callers queue up, and the next sync covers them all.
     */
    void sync() {
        requireRecovered();
        long needed = writes;
        oneSyncAtATime.run(() -> {
            if (syncedWrites < needed) {
                long covered = writes;
                disk.sync();
                syncedWrites = covered;
            }
        });
    }
    // end::sync[]

    /** Sets what {@link #recover} does with each record of this type. */
    <R extends Record> void onRecovery(Class<R> type, Consumer<R> handler) {
        recoveryHandlers.put(Json.typeOf(type), json -> handler.accept(Json.MAPPER.readValue(json, type)));
    }

    /** Sets how the JSON of such a record is converted, if the file has format 1. */
    void upgradeFromFormat1(Class<? extends Record> type, UnaryOperator<String> upgrade) {
        upgrades.put(Json.typeOf(type), upgrade);
    }

    /** Refuses a file of an unknown format, and lets one of format 1 be upgraded as it is read. */
    private void readHeader(String text) {
        if (text.startsWith(FORMAT_1_HEADER)) {
            upgrades.forEach((type, upgrade) -> {
                Consumer<String> handler = recoveryHandlers.get(type);
                recoveryHandlers.put(type, json -> handler.accept(upgrade.apply(json)));
            });
        } else if (!text.startsWith(HEADER)) {
            throw unreadable("it does not begin with \"" + HEADER.strip() + "\"");
        }
    }

    // tag::recover[]
    /** Passes each record to its handler, in order. A node must call this first. */
    void recover() {
        if (disk.size(file) == 0) {
            disk.replace(file, HEADER.getBytes(ISO_8859_1));
        }
        String text = new String(disk.read(file), ISO_8859_1);
        readHeader(text);
        int endOfLastLine = text.lastIndexOf('\n') + 1;
        List<String> lines = text.substring(0, endOfLastLine).lines().toList();
        for (int number = 2; number <= lines.size(); number++) { // Line 1 is the header.
            replay(lines.get(number - 1), number);
        }
        disk.truncate(file, endOfLastLine); // Otherwise the next record would continue the torn one.
        writes++; // A process that was killed may have left records that are readable but not yet durable.
        isRecovered = true;
    }

    /** A whole line with a wrong checksum may have been synced, so skipping it could break a promise. */
    private void replay(String line, int number) {
        String[] fields = line.split(" ", 3);
        if (fields.length < 3 || !fields[0].equals(checksum(fields[1] + " " + fields[2]))) {
            throw unreadable("the checksum is wrong in line " + number);
        }
        if (!recoveryHandlers.containsKey(fields[1])) {
            throw unreadable("line " + number + " has the unknown type " + fields[1]);
        }
        recoveryHandlers.get(fields[1]).accept(fields[2]);
    }
    // end::recover[]

    private static String checksum(String content) {
        var crc = new CRC32();
        crc.update(content.getBytes(ISO_8859_1));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }

    private IllegalStateException unreadable(String reason) {
        return new IllegalStateException("cannot recover from the file " + file + ": " + reason
                + ". Do not edit or delete the file, because the node would forget its promises. Keep the node stopped."
                + " With stage 8e or a service, replace it as docs/real-network.adoc#replace describes");
    }

    /** A node that could not read its file must neither change it nor make new promises. */
    private void requireRecovered() {
        if (!isRecovered) {
            throw new IllegalStateException("the file " + file + " has not been recovered");
        }
    }
}
