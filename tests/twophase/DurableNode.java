package twophase;

import static java.nio.charset.StandardCharsets.US_ASCII;

import node.Disk;
import node.Json;

/** Two-phase commit with a write-ahead log, so that votes and decisions survive a crash. */
class DurableNode extends TwoPhaseNode {
    private final Disk disk = new Disk(this);

    DurableNode() {
        whenInitialised(this::recover);
    }

    @Override
    void store(Entry entry) {
        String line = Json.MAPPER.writeValueAsString(entry) + "\n";
        disk.append("log", line.getBytes(US_ASCII));
        disk.sync();
        super.store(entry);
    }

    private void recover() {
        String log = new String(disk.read("log"), US_ASCII);
        String wholeLines = log.substring(0, log.lastIndexOf('\n') + 1); // a crash can leave half a line
        wholeLines.lines().forEach(line -> super.store(Json.MAPPER.readValue(line, Entry.class)));
        disk.truncate("log", wholeLines.length());
    }
}
