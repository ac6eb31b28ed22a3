///usr/bin/env true; exec "$(dirname "$0")/../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../shared/node/package-info.java
//SOURCES ../shared/kv/package-info.java
//MAIN LogNode

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Duration;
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
import node.Condition;
import node.Loop;
import node.Node;
import node.Notice;
import node.Parallel;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * Stage 5c: an efficient Kafka-style log, stored in lin-kv and cached on every node.
 *
 * <p>As in stage 5b, a node stores data by claiming a free slot with a compare-and-set, and a taken slot never changes.
 * But all logs share one sequence of slots, which hold both sends and commits. Every node applies the slots in order, so
 * all nodes give each message the same offset, and a restarted node gets everything back.
 *
 * <p>A node caches taken slots, but never trusts a slot to be still free. It replies to a poll only after the store has
 * confirmed where the sequence ends, so polls have no lag. Requests that arrive together share that call to the store.
 * Messages between the nodes only save reads: a node needs nothing but lin-kv to serve.
 */
class LogNode extends Node {
    /** How long a round waits for more requests. A longer wait saves messages, and delays every reply. */
    private static final Duration LINGER = Duration.ofMillis(3);

    /** The maximum number of messages per key in the reply to a poll. A client polls again for the rest. */
    private static final int PAGE_SIZE = 50;

    private static final int MAX_RUNNING_ROUNDS = 2;
    private static final int MAX_BLIND_SKIP = 7;
    private static final int MAX_SKIP = 15;
    private static final int READ_BATCH_SIZE = 5;
    private static final int MAX_READ_AHEAD = 500;
    private static final int MAX_CACHED_SLOTS = 10_000;

    // tag::messages[]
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
    // end::messages[]

    // tag::state[]
    /** The content of a slot. The ID tells two claims with equal sends apart. */
    record Claim(String id, List<Send> sends, Map<String, Long> commits) {
        static final Claim EMPTY = new Claim("empty", List.of(), Map.of());
    }

    /** Where a message is stored: its slot, and its index among that slot's sends. */
    record Position(long slot, int index) {}

    private final Kv<Claim> store = new Kv<>(this, Kv.LIN, Claim.class);
    private final SequencedMap<Long, Claim> cache = new LinkedHashMap<>();

    /** The logs and the committed offsets reflect exactly the slots below this one. */
    private long nextSlot;

    /** For each key, the position of the message at each offset. */
    private final Map<String, List<Position>> logs = new HashMap<>();

    private final Map<String, Long> committed = new HashMap<>();
    // end::state[]

    // tag::round[]
    /** Requests that share one claim, or one refresh if none of them writes. */
    static final class Round {
        final List<Send> sends = new ArrayList<>();
        final Map<String, Long> commits = new TreeMap<>();
        long slot;
        boolean isDone;
    }

    /** The round that requests can still join, or null. */
    private Round openRound;

    private int runningRounds;
    private final Condition roundDone = new Condition(this);
    // end::round[]

    // tag::handlers[]
    LogNode() {
        on(Send.class, this::append);
        on(Poll.class, this::poll);
        on(CommitOffsets.class, this::commit);
        on(ListCommittedOffsets.class, this::list);
        on(Claimed.class, notice -> learn(notice.slot(), notice.claim()));
    }
    // end::handlers[]

    // tag::requests[]
    private SendOk append(Send request) {
        var round = joinRound();
        int index = round.sends.size();
        round.sends.add(request);
        awaitEnd(round);
        return new SendOk(logs.get(request.key()).lastIndexOf(new Position(round.slot, index)));
    }

    private PollOk poll(Poll request) {
        awaitEnd(joinRound());
        var pages = new TreeMap<String, List<Entry>>();
        Parallel.forEach(this, request.offsets().keySet(), key -> {
            long from = Math.max(0, request.offsets().get(key));
            var page = page(key, from);
            if (!page.isEmpty()) {
                pages.put(key, page);
            }
            if (page.size() == PAGE_SIZE) {
                prefetch(key, from + PAGE_SIZE);
            }
        });
        return new PollOk(pages);
    }
    // end::requests[]

    // tag::commit[]
    /** A committed offset only grows, so the store need not be told of one that it is known to have reached. */
    private CommitOffsetsOk commit(CommitOffsets request) {
        var higher = new TreeMap<>(request.offsets());
        higher.entrySet().removeIf(commit -> commit.getValue() <= committed.getOrDefault(commit.getKey(), -1L));
        if (!higher.isEmpty()) {
            var round = joinRound();
            raise(round.commits, higher);
            awaitEnd(round);
        }
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        awaitEnd(joinRound());
        var offsets = new TreeMap<String, Long>();
        for (var key : request.keys()) {
            if (committed.containsKey(key)) {
                offsets.put(key, committed.get(key));
            }
        }
        return new ListCommittedOffsetsOk(offsets);
    }
    // end::commit[]

    // tag::rounds[]
    private Round joinRound() {
        if (openRound == null) {
            openRound = new Round();
            after(LINGER, this::runRound);
        }
        return openRound;
    }

    /** When a round is done, this node has applied everything that any node acknowledged before the round closed. */
    private void runRound() {
        roundDone.await(() -> runningRounds < MAX_RUNNING_ROUNDS);
        runningRounds++;
        var round = openRound;
        openRound = null; // A request that arrives from now on needs a later call to the store.
        if (round.sends.isEmpty() && round.commits.isEmpty()) {
            refresh();
        } else {
            var claim = new Claim(Long.toHexString(random().nextLong()), round.sends, round.commits);
            round.slot = claimSlot(claim);
            announce(round.slot, claim);
            applyUpTo(round.slot);
        }
        runningRounds--;
        round.isDone = true;
        roundDone.signalAll();
    }

    private void awaitEnd(Round round) {
        roundDone.await(() -> round.isDone);
    }
    // end::rounds[]

    // tag::claim[]
    /** Lies above every slot that this node has tried, or knows to be taken. */
    private long frontier;

    /** Puts the claim into exactly one slot, and returns that slot. */
    private long claimSlot(Claim claim) {
        long slot = chooseSlot(0);
        for (int skip = 0; !tryClaim(slot, claim); skip = Math.min(2 * skip + 1, MAX_SKIP)) {
            if (skip > MAX_BLIND_SKIP) {
                refresh(); // After so many refusals, this node may be far behind.
            }
            slot = chooseSlot(skip);
        }
        return slot;
    }

    /** Guesses a free slot. A node that keeps losing skips ahead of its rivals. */
    long chooseSlot(int skip) {
        long slot = frontier + skip;
        frontier = slot + 1;
        return slot;
    }
    // end::claim[]

    // tag::tryClaim[]
    /** Succeeds if the slot is free or already holds this claim, so it is safe to repeat. */
    private boolean tryClaim(long slot, Claim claim) {
        boolean isOurs = retry(() -> store.casOrCreate("slot " + slot, claim, claim));
        if (isOurs) {
            learn(slot, claim);
        }
        return isOurs;
    }
    // end::tryClaim[]

    // tag::announce[]
    record Claimed(long slot, Claim claim) implements Notice {}

    /** Needs no acknowledgement: a peer that misses this reads the slot from the store. */
    private void announce(long slot, Claim claim) {
        for (var peer : peers()) {
            send(peer, new Claimed(slot, claim));
        }
    }
    // end::announce[]

    // tag::fill[]
    /** Fills every hole below this taken slot, so that no message can appear before it any more. */
    private void applyUpTo(long lastSlot) {
        while (nextSlot <= lastSlot) {
            long end = Math.min(lastSlot + 1, nextSlot + MAX_READ_AHEAD);
            Parallel.forEach(this, range(nextSlot, end), slot -> {
                if (read(slot).isEmpty()) {
                    tryClaim(slot, Claim.EMPTY);
                }
            });
        }
    }
    // end::fill[]

    // tag::refresh[]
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
    // end::refresh[]

    // tag::read[]
    /** Returns what the slot holds, or nothing if it is free. Only a taken slot is cached. */
    private Optional<Claim> read(long slot) {
        if (cache.containsKey(slot)) {
            return Optional.of(cache.get(slot));
        }
        var claim = retry(() -> store.read("slot " + slot));
        claim.ifPresent(found -> learn(slot, found));
        return claim;
    }
    // end::read[]

    // tag::learn[]
    /** A node can learn of slots in any order, and more than once. It applies each once, in order. */
    private void learn(long slot, Claim claim) {
        cache.put(slot, claim);
        frontier = Math.max(frontier, slot + 1);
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

    private static void raise(Map<String, Long> offsets, Map<String, Long> commits) {
        commits.forEach((key, offset) -> offsets.merge(key, offset, Math::max));
    }
    // end::learn[]

    // tag::page[]
    /** Returns a page of the log from this offset on. It reads the messages in batches, each in one round trip. */
    private List<Entry> page(String key, long from) {
        var log = logs.getOrDefault(key, List.of());
        long end = from + Math.min(PAGE_SIZE, log.size() - from);
        var page = new ArrayList<Entry>();
        for (long first = from; first < end; first += READ_BATCH_SIZE) {
            page.addAll(readBatch(log, range(first, Math.min(first + READ_BATCH_SIZE, end))));
        }
        return page;
    }

    List<Entry> readBatch(List<Position> log, List<Long> offsets) {
        return Parallel.map(this, offsets, offset -> entry(log, offset));
    }

    final Entry entry(List<Position> log, long offset) {
        var position = log.get(Math.toIntExact(offset));
        var sends = readTaken(position.slot()).sends();
        return new Entry(offset, sends.get(position.index()).msg());
    }
    // end::page[]

    // tag::readTaken[]
    /** For each slot that is being read, the tasks that wait for it. */
    private final Map<Long, List<Loop.Await<Claim>>> readers = new HashMap<>();

    /** Returns a slot that is known to be taken. Tasks that miss it in the cache share one read. */
    private Claim readTaken(long slot) {
        Loop.Await<Claim> result = promise();
        var waiting = readers.computeIfAbsent(slot, _ -> new ArrayList<>());
        waiting.add(result);
        if (waiting.size() == 1) {
            var claim = read(slot).orElseThrow();
            readers.remove(slot).forEach(reader -> reader.complete(claim));
        }
        return result.get();
    }
    // end::readTaken[]

    // tag::prefetch[]
    /** Loads a page's slots into the cache, while the consumer works on the page before it. */
    void prefetch(String key, long from) {
        go(() -> page(key, from));
    }
    // end::prefetch[]

    void main() {
        serve();
    }
}
