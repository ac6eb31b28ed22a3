///usr/bin/env true; exec "$(dirname "$0")/../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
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
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import kv.Kv;
import node.Condition;
import node.Json;
import node.Mutex;
import node.Node;
import node.Notice;
import node.Parallel;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * Stage 5c: an efficient Kafka-style log, stored in lin-kv and cached on every node.
 *
 * <p>All logs share one sequence of slots. As in stage 5b, a compare-and-set claims a free slot, and a taken slot never
 * changes. Every node applies the slots in order, so all nodes give each message the same offset.
 *
 * <p>Requests that arrive together form a round. A node hands the round's batch of writes to the writer, the node that
 * announced the latest slot. If that takes too long, the node claims a slot itself, which makes it the writer. Two
 * writers are slow but never wrong: the store decides every slot, and a batch that is stored twice is applied once.
 */
class LogNode extends Node {
    /** How long a round waits for more requests. A longer wait saves messages, and delays every reply. */
    private static final Duration LINGER = Duration.ofMillis(3);

    /** A batch or a claim of this size takes no further writes. */
    private static final int FULL_BYTES = 500_000;

    private static final int MIN_TIMEOUT_MILLIS = 50; // before a node takes over from a silent writer
    private static final int MAX_WIDTH = 32; // slots that one claim tries at once
    private static final int MAX_WRITING_TASKS = 2;
    private static final int PAGE_SIZE = 50; // messages per log in the reply to a poll
    private static final int READ_BATCH_SIZE = 5;
    private static final int MAX_READ_AHEAD = 500; // slots that a refresh reads at once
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

    // tag::claim[]
    /** The content of a slot. */
    record Claim(String writer, List<Batch> batches) {}

    record Batch(List<Send> sends, Map<String, Long> commits, BatchId id) {
        boolean writes() {
            return !sends.isEmpty() || !commits.isEmpty();
        }
    }

    /** A session numbers its batches from 1, and begins the next one only when the last is done. */
    record BatchId(String node, long session, long number) {}
    // end::claim[]

    /** Where a message is stored: its slot, the index of its batch there, and its index in that batch. */
    record Position(long slot, int batch, int send) {}

    /** Applying the batch fills in the offsets of its sends. */
    record Round(Batch batch, List<Long> offsets) {}

    record HandOver(Batch batch) implements Notice {}

    /** The writer's announcement of a slot that it has won, and of how long the store took. */
    record Claimed(long slot, Claim claim, long millis) implements Notice {}

    /** The writer's reply to a batch that needed no slot. It has found the end of the sequence. */
    record Refreshed(BatchId id, long end) implements Notice {}

    private final Kv<Claim> store = new Kv<>(this, Kv.LIN, Claim.class);
    private final SequencedMap<Long, Claim> cache = new LinkedHashMap<>();
    private final Map<Long, Mutex> readLocks = new HashMap<>();
    private final Mutex catchUpLock = new Mutex(this);
    private final Condition changed = new Condition(this);

    // The result of applying exactly the slots below nextSlot.
    private long nextSlot;
    private final Map<String, List<Position>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();
    final Map<Long, Long> lastNumberOfSession = new HashMap<>();

    // The rounds that are not done: this node's own, and those that were handed to it. Requests join the open one.
    private final SequencedMap<BatchId, Round> pending = new LinkedHashMap<>();
    private final List<BatchId> spareIds = new ArrayList<>();
    private Round openRound;
    private int openBytes;

    // The node that this one takes for the writer, and how many slots its own next claim tries at once.
    String writer;
    private long lastAnnouncedSlot = -1;
    private Duration timeout = Duration.ofMillis(MIN_TIMEOUT_MILLIS);
    private int width = 1;
    private int writingTasks;

    LogNode() {
        on(Send.class, this::append);
        on(Poll.class, this::poll);
        on(CommitOffsets.class, this::commit);
        on(ListCommittedOffsets.class, this::list);
        on(HandOver.class, notice -> writeForPeer(notice.batch()));
        on(Claimed.class, notice -> {
            follow(notice);
            catchUp(notice.slot() + 1);
        });
        on(Refreshed.class, notice -> {
            catchUp(notice.end());
            finish(notice.id());
        });
        whenInitialised(() -> writer = id());
    }

    private SendOk append(Send request) {
        var round = joinRound(sizeOf(request));
        int index = round.batch().sends().size();
        round.batch().sends().add(request);
        awaitEnd(round);
        return new SendOk(round.offsets().get(index));
    }

    private PollOk poll(Poll request) {
        awaitEnd(joinRound(0));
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

    /** A committed offset only grows, so the store need not be told of one that it is known to have reached. */
    private CommitOffsetsOk commit(CommitOffsets request) {
        var higher = new TreeMap<>(request.offsets());
        higher.entrySet().removeIf(commit -> commit.getValue() <= committed.getOrDefault(commit.getKey(), -1L));
        if (!higher.isEmpty()) {
            var round = joinRound(sizeOf(higher));
            raise(round.batch().commits(), higher);
            awaitEnd(round);
        }
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        awaitEnd(joinRound(0));
        var offsets = new TreeMap<String, Long>();
        request.keys().stream().filter(committed::containsKey).forEach(key -> offsets.put(key, committed.get(key)));
        return new ListCommittedOffsetsOk(offsets);
    }

    private Round joinRound(int bytes) {
        if (openRound == null || openBytes >= FULL_BYTES) {
            var id = spareIds.isEmpty() ? new BatchId(id(), random().nextLong(), 1) : spareIds.removeLast();
            var batch = new Batch(new ArrayList<>(), new TreeMap<>(), id);
            openRound = new Round(batch, new ArrayList<>());
            openBytes = 0;
            pending.put(id, openRound);
            after(LINGER.plusMillis(pending.size() / 4), () -> submit(batch)); // A busy node lingers longer.
        }
        openBytes += bytes;
        return openRound;
    }

    /** When a round is done, this node has applied everything that any node acknowledged before the round closed. */
    private void awaitEnd(Round round) {
        changed.await(() -> isDone(round.batch()));
    }

    private boolean isDone(Batch batch) {
        return !pending.containsKey(batch.id());
    }

    private void finish(BatchId id) {
        pending.remove(id);
        changed.signalAll();
    }

    private void submit(Batch batch) {
        while (!isDone(batch)) {
            if (writer.equals(id())) {
                write(batch);
            } else {
                handOver(batch);
            }
        }
        spareIds.add(new BatchId(id(), batch.id().session(), batch.id().number() + 1));
    }

    /** Returns when the batch is done, or there is a new writer. After a timeout, that is this node. */
    void handOver(Batch batch) {
        openRound = null; // A request that arrives from now on needs a later call to the store.
        var asked = writer;
        send(asked, new HandOver(batch));
        if (!changed.await(() -> isDone(batch) || !writer.equals(asked), timeout)) {
            writer = id();
        }
    }

    private void writeForPeer(Batch batch) {
        pending.put(batch.id(), new Round(batch, new ArrayList<>()));
        write(batch);
        pending.remove(batch.id()); // If there is a new writer, the peer hands the batch over again.
    }

    /** Tasks take turns at the store. A turn serves all batches that wait, so most tasks find theirs done. */
    private void write(Batch batch) {
        changed.await(() -> writingTasks == 0, timeout); // The other task's request or reply may be lost.
        changed.await(() -> writingTasks < MAX_WRITING_TASKS);
        writingTasks++;
        while (!isDone(batch) && writer.equals(id())) {
            var batches = oldestBatches();
            if (batches.stream().anyMatch(Batch::writes)) {
                claimSlots(new Claim(id(), batches));
            } else {
                refreshFor(batches);
            }
        }
        writingTasks--;
        changed.signalAll();
    }

    private List<Batch> oldestBatches() {
        openRound = null; // It need not linger, as the store is called anyway.
        var batches = new ArrayList<Batch>();
        int bytes = 0;
        for (var round : pending.values()) {
            if (bytes < FULL_BYTES) {
                batches.add(round.batch());
                bytes += sizeOf(round.batch());
            }
        }
        return batches;
    }

    private static int sizeOf(Object value) {
        return Json.toText(value).length();
    }

    private void refreshFor(List<Batch> batches) {
        refresh();
        for (var batch : batches) {
            finish(batch.id());
            if (!batch.id().node().equals(id())) {
                send(batch.id().node(), new Refreshed(batch.id(), nextSlot));
            }
        }
    }

    /** A node that keeps losing claims several slots at once, to overtake a writer that it cannot reach. */
    private void claimSlots(Claim claim) {
        var wins = Parallel.map(this, range(nextSlot, nextSlot + width), slot -> retry(() -> tryClaim(slot, claim)));
        width = wins.contains(true) ? 1 : Math.min(2 * width, MAX_WIDTH);
        if (wins.contains(false)) {
            refresh();
        }
    }

    /** Succeeds if the slot is free or already holds this claim, so it is safe to repeat. */
    private boolean tryClaim(long slot, Claim claim) {
        var start = now();
        boolean isOurs = store.casOrCreate("slot " + slot, claim, claim);
        if (isOurs) {
            long millis = Duration.between(start, now()).toMillis();
            var announcement = new Claimed(slot, claim, millis);
            follow(announcement);
            peers().forEach(peer -> send(peer, announcement));
        }
        return isOurs;
    }

    /** Only an announcement names the writer. A slot from the store may be that of a node beyond a partition. */
    private void follow(Claimed announcement) {
        if (announcement.slot() > lastAnnouncedSlot) {
            lastAnnouncedSlot = announcement.slot();
            writer = announcement.claim().writer();
            timeout = Duration.ofMillis(MIN_TIMEOUT_MILLIS + Math.clamp(5 * announcement.millis(), 0, 2000));
        }
        learn(announcement.slot(), announcement.claim());
    }

    /** Reads the slots below {@code end} whose announcements this node has missed. */
    private void catchUp(long end) {
        catchUpLock.run(() -> {
            if (nextSlot < end) {
                refresh();
            }
        });
    }

    /** Applies all slots up to one that the store says is free. The more it finds, the more slots it reads at once. */
    private void refresh() {
        var freeSlots = new TreeSet<Long>();
        int count = 1;
        while (freeSlots.isEmpty() || nextSlot < freeSlots.first()) {
            Parallel.forEach(this, range(nextSlot, nextSlot + count), slot -> {
                if (!load(slot)) {
                    freeSlots.add(slot);
                }
            });
            count = Math.min(2 * count, MAX_READ_AHEAD);
        }
    }

    private static List<Long> range(long from, long end) {
        return LongStream.range(from, end).boxed().toList();
    }

    /** Brings the slot into the cache, and returns false if it is free. */
    private boolean load(long slot) {
        if (!cache.containsKey(slot)) {
            retry(() -> store.read("slot " + slot)).ifPresent(claim -> learn(slot, claim));
        }
        return cache.containsKey(slot);
    }

    /** A node can learn of slots in any order, and more than once. It applies each once, in order. */
    private void learn(long slot, Claim claim) {
        cache.put(slot, claim);
        while (cache.containsKey(nextSlot)) {
            var batches = cache.get(nextSlot).batches();
            for (int index = 0; index < batches.size(); index++) {
                apply(batches.get(index), index);
                pending.remove(batches.get(index).id());
            }
            nextSlot++;
        }
        if (cache.size() > MAX_CACHED_SLOTS) {
            cache.pollFirstEntry();
        }
        changed.signalAll();
    }

    void apply(Batch batch, int index) {
        var id = batch.id();
        if (id.number() <= lastNumberOfSession.getOrDefault(id.session(), 0L)) {
            return; // An earlier slot has this batch too.
        }
        lastNumberOfSession.put(id.session(), id.number());
        // Only a node that waits for this batch needs its offsets.
        var offsets = isDone(batch) ? new ArrayList<Long>() : pending.get(id).offsets();
        for (var send : batch.sends()) {
            var log = logs.computeIfAbsent(send.key(), _ -> new ArrayList<>());
            log.add(new Position(nextSlot, index, offsets.size()));
            offsets.add(log.size() - 1L);
        }
        raise(committed, batch.commits());
    }

    private static void raise(Map<String, Long> offsets, Map<String, Long> commits) {
        commits.forEach((key, offset) -> offsets.merge(key, offset, Math::max));
    }

    /** Returns a page of the log from this offset on. It reads several messages in each round trip. */
    private List<Entry> page(String key, long from) {
        var log = logs.getOrDefault(key, List.of());
        long end = from + Math.min(PAGE_SIZE, log.size() - from);
        var page = new ArrayList<Entry>();
        for (long first = from; first < end; first += READ_BATCH_SIZE) {
            var offsets = range(first, Math.min(first + READ_BATCH_SIZE, end));
            page.addAll(Parallel.map(this, offsets, offset -> entry(log, offset)));
        }
        return page;
    }

    /** Tasks that miss the same slot take turns, so only the first one asks the store. */
    Entry entry(List<Position> log, long offset) {
        var position = log.get(Math.toIntExact(offset));
        readLocks.computeIfAbsent(position.slot(), _ -> new Mutex(this)).run(() -> load(position.slot()));
        readLocks.remove(position.slot());
        var batch = cache.get(position.slot()).batches().get(position.batch());
        return new Entry(offset, batch.sends().get(position.send()).msg());
    }

    /** Loads a page's slots into the cache, while the consumer works on the page before it. */
    void prefetch(String key, long from) {
        go(() -> page(key, from));
    }

    void main() {
        serve();
    }
}
