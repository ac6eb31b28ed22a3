///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//MAIN SlotLogNode

// idea: Slots of its own for each log, nothing cached
// source: the slots of 5c.java, with a sequence for each log
// passes: 5c

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kv.Kv;
import node.Node;
import node.Parallel;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * A log in lin-kv, of which the nodes remember nothing. So a restarted node has nothing to replay.
 *
 * <p>Each offset of a log is a slot in lin-kv. A send claims the first free slot with a compare-and-set that also
 * writes the message. A slot never changes after that, and a node tries a slot only if it knows that the one before is
 * taken. So a log has no holes, its offsets follow real time, and a crash of every node loses nothing.
 */
final class SlotLogNode extends Node {
    /** The maximum number of messages per key in the reply to a poll. A client polls again for the rest. */
    static final int PAGE_SIZE = 50;

    static final long NOTHING_COMMITTED = -1;

    record Send(String key, JsonNode msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<Entry>> msgs) {}

    /** On the wire: {@code [offset, msg]}. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Entry(long offset, JsonNode msg) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    SlotLogNode() {
        on(Send.class, request -> new SendOk(append(request.key(), request.msg())));
        on(Poll.class, request -> new PollOk(poll(request.offsets())));
        on(CommitOffsets.class, request -> {
            var offsets = request.offsets();
            Parallel.forEach(this, offsets.keySet(), key -> commit(key, offsets.get(key)));
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, request -> new ListCommittedOffsetsOk(committedOffsets(request.keys())));
    }

    /** The place of one message. */
    record Slot(String key, long offset) {
        Slot plus(long distance) {
            return new Slot(key, offset + distance);
        }

        String name() {
            return "message " + offset + " " + key;
        }
    }

    /** The content of a slot. The ID tells two sends of equal messages apart. */
    record Claim(String id, JsonNode msg) {}

    private final Kv<Claim> slots = new Kv<>(this, Kv.LIN, Claim.class);
    private final Kv<Long> commits = new Kv<>(this, Kv.LIN, Long.class);

    /** Returns the slot's message, or nothing if the slot is free. */
    Optional<JsonNode> read(Slot slot) {
        return retry(() -> slots.read(slot.name())).map(Claim::msg);
    }

    /** Claims the first free slot, and returns its offset. */
    long append(String key, JsonNode msg) {
        var claim = new Claim(Long.toHexString(random().nextLong()), msg);
        var slot = new Slot(key, 0);
        while (!tryClaim(slot, claim)) {
            slot = firstFreeAfter(slot);
        }
        return slot.offset();
    }

    /** Succeeds if the slot is free or already holds this claim, so it is safe to repeat. */
    boolean tryClaim(Slot slot, Claim claim) {
        return retry(() -> slots.casOrCreate(slot.name(), claim, claim));
    }

    /** The result directly follows a taken slot, but may itself be taken by now. */
    private Slot firstFreeAfter(Slot slot) {
        long taken = 0;
        long free = 1;
        while (read(slot.plus(free)).isPresent()) {
            taken = free;
            free *= 2;
        }
        while (taken + 1 < free) {
            long middle = (taken + free) / 2;
            if (read(slot.plus(middle)).isPresent()) {
                taken = middle;
            } else {
                free = middle;
            }
        }
        return slot.plus(free);
    }

    /** Returns a page of each log, starting at the given offset. Keys with no messages there are left out. */
    private Map<String, List<Entry>> poll(Map<String, Long> offsets) {
        var pages = new TreeMap<String, List<Entry>>();
        Parallel.forEach(this, offsets.keySet(), key -> {
            var page = page(new Slot(key, Math.max(0, offsets.get(key))));
            if (!page.isEmpty()) {
                pages.put(key, page);
            }
        });
        return pages;
    }

    /** Reads until the page is full or a slot is free. */
    List<Entry> page(Slot first) {
        var page = new ArrayList<Entry>();
        while (page.size() < PAGE_SIZE) {
            var slot = first.plus(page.size());
            var msg = read(slot);
            if (msg.isEmpty()) {
                return page;
            }
            page.add(new Entry(slot.offset(), msg.get()));
        }
        return page;
    }

    /** Returns once lin-kv holds at least {@code offset}. */
    void commit(String key, long offset) {
        long current = readCommitted(key).orElse(NOTHING_COMMITTED);
        while (current < offset) {
            long from = current;
            boolean isSet = retry(() -> commits.casOrCreate("committed " + key, from, offset));
            current = isSet ? offset : readCommitted(key).orElseThrow();
        }
    }

    Optional<Long> readCommitted(String key) {
        return retry(() -> commits.read("committed " + key));
    }

    private Map<String, Long> committedOffsets(List<String> keys) {
        var offsets = new TreeMap<String, Long>();
        Parallel.forEach(this, keys, key -> readCommitted(key).ifPresent(offset -> offsets.put(key, offset)));
        return offsets;
    }

    void main() {
        serve();
    }
}
