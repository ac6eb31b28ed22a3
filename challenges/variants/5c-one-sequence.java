///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//MAIN SequenceNode

// idea: One sequence of slots for all logs, cached
// source: 5c-cached.java, whose logs share their slots
// passes: 5c --time-limit 5

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import kv.Kv;
import node.Node;
import node.Parallel;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * The cached slots of 5c-cached.java, in one sequence for all logs. Each send and each commit claims a slot, and every
 * node applies the slots in order. One read of a free slot then shows that all logs are up to date.
 */
class SequenceNode extends Node {
    /** The maximum number of messages per key in the reply to a poll. A client polls again for the rest. */
    private static final int PAGE_SIZE = 50;

    private static final int MAX_READ_AHEAD = 500;
    private static final int MAX_CACHED_SLOTS = 10_000;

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

    /** The content of a slot. The ID tells two claims with equal sends apart. */
    record Claim(String id, List<Send> sends, Map<String, Long> commits) {}

    /** Where a message is stored: its slot, and its index among that slot's sends. */
    record Position(long slot, int index) {}

    private final Kv<Claim> slots = new Kv<>(this, Kv.LIN, Claim.class);
    private final SequencedMap<Long, Claim> cache = new LinkedHashMap<>();

    /** The logs and the committed offsets reflect exactly the slots below this one. */
    private long nextSlot;

    /** For each key, the position of the message at each offset. */
    private final Map<String, List<Position>> logs = new HashMap<>();

    private final Map<String, Long> committed = new HashMap<>();

    SequenceNode() {
        on(Send.class, request -> new SendOk(append(request.key(), request.msg())));
        on(Poll.class, this::poll);
        on(CommitOffsets.class, this::commitAll);
        on(ListCommittedOffsets.class, this::list);
    }

    /** Claims the first free slot of the sequence, and returns the message's offset in its own log. */
    private long append(String key, JsonNode msg) {
        var position = write(List.of(new Send(key, msg)), Map.of());
        return logs.get(key).lastIndexOf(position);
    }

    private PollOk poll(Poll request) {
        catchUp();
        var pages = new TreeMap<String, List<Entry>>();
        Parallel.forEach(this, request.offsets().keySet(), key -> {
            var page = page(key, Math.max(0, request.offsets().get(key)));
            if (!page.isEmpty()) {
                pages.put(key, page);
            }
        });
        return new PollOk(pages);
    }

    /** A committed offset only grows, so the store need not be told of one that it is known to have reached. */
    private CommitOffsetsOk commitAll(CommitOffsets request) {
        var higher = new TreeMap<>(request.offsets());
        higher.entrySet().removeIf(commit -> commit.getValue() <= committed.getOrDefault(commit.getKey(), -1L));
        if (!higher.isEmpty()) {
            write(List.of(), higher);
        }
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        catchUp();
        var offsets = new TreeMap<String, Long>();
        for (var key : request.keys()) {
            if (committed.containsKey(key)) {
                offsets.put(key, committed.get(key));
            }
        }
        return new ListCommittedOffsetsOk(offsets);
    }

    /** Stores and applies these sends and commits. Returns the position at which the sends begin. */
    Position write(List<Send> sends, Map<String, Long> commits) {
        var claim = new Claim(Long.toHexString(random().nextLong()), sends, commits);
        return new Position(claimSlot(claim), 0);
    }

    /** Applies everything that any node has acknowledged so far. */
    void catchUp() {
        refresh();
    }

    /** Puts the claim into the first free slot, applies that slot, and returns it. */
    long claimSlot(Claim claim) {
        long slot = nextSlot;
        while (!tryClaim(slot, claim)) {
            refresh();
            slot = nextSlot;
        }
        return slot;
    }

    /** Succeeds if the slot is free or already holds this claim, so it is safe to repeat. */
    private boolean tryClaim(long slot, Claim claim) {
        boolean isOurs = retry(() -> slots.casOrCreate("slot " + slot, claim, claim));
        if (isOurs) {
            learn(slot, claim);
        }
        return isOurs;
    }

    /** Applies all slots up to one that the store says is free. The more it finds, the more slots it reads at once. */
    private void refresh() {
        var freeSlots = new TreeSet<Long>();
        int count = 1;
        while (freeSlots.isEmpty() || nextSlot < freeSlots.first()) {
            Parallel.forEach(this, range(nextSlot, nextSlot + count), slot -> {
                if (read(slot).isEmpty()) {
                    freeSlots.add(slot);
                }
            });
            count = Math.min(2 * count, MAX_READ_AHEAD);
        }
    }

    private static List<Long> range(long from, long end) {
        return LongStream.range(from, end).boxed().toList();
    }

    /** Returns what the slot holds, or nothing if it is free. Only a taken slot is cached. */
    private Optional<Claim> read(long slot) {
        if (cache.containsKey(slot)) {
            return Optional.of(cache.get(slot));
        }
        var claim = retry(() -> slots.read("slot " + slot));
        claim.ifPresent(found -> learn(slot, found));
        return claim;
    }

    /** A node can learn of slots in any order, and more than once. It applies each once, in order. */
    final void learn(long slot, Claim claim) {
        cache.put(slot, claim);
        while (cache.containsKey(nextSlot)) {
            apply(nextSlot, cache.get(nextSlot));
            nextSlot++;
        }
        if (cache.size() > MAX_CACHED_SLOTS) {
            cache.pollFirstEntry();
        }
    }

    private void apply(long slot, Claim claim) {
        for (int index = 0; index < claim.sends().size(); index++) {
            var log = logs.computeIfAbsent(claim.sends().get(index).key(), unused -> new ArrayList<>());
            log.add(new Position(slot, index));
        }
        raise(committed, claim.commits());
    }

    static void raise(Map<String, Long> offsets, Map<String, Long> commits) {
        commits.forEach((key, offset) -> offsets.merge(key, offset, Math::max));
    }

    /** Returns a page of the log from this offset on. */
    private List<Entry> page(String key, long from) {
        var log = logs.getOrDefault(key, List.of());
        var page = new ArrayList<Entry>();
        for (long offset = from; offset < log.size() && page.size() < PAGE_SIZE; offset++) {
            var position = log.get(Math.toIntExact(offset));
            var sends = read(position.slot()).orElseThrow().sends();
            page.add(new Entry(offset, sends.get(position.index()).msg()));
        }
        return page;
    }

    void main() {
        serve();
    }
}
