//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../../shared/kv/*.java
//MAIN Stage5c

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import kv.Kv;
import node.Condition;
import node.Node;
import node.Notice;
import node.Parallel;
import node.Request;
import tools.jackson.databind.JsonNode;

final class Stage5c extends Node {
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

    record Claim(String id, List<Send> sends, Map<String, Long> commits) {}

    record Claimed(long slot, Claim claim) implements Notice {}

    static final class Batch {
        final List<Send> sends = new ArrayList<>();
        final Map<String, Long> commits = new TreeMap<>();
        long slot;
        boolean done;
    }

    private static final Claim NOTHING = new Claim("nothing", List.of(), Map.of());

    private final Kv<Claim> store = new Kv<>(this, Kv.LIN, Claim.class);
    private final Map<Long, Claim> known = new HashMap<>();
    private final Map<Long, List<Long>> offsetsInSlot = new HashMap<>();
    private final Map<String, List<Entry>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();
    private final Condition finished = new Condition(this);
    private Batch open;
    private int running;
    private long nextSlot;
    private long untried;
    private long claims;

    Stage5c() {
        on(Send.class, this::append);
        on(Poll.class, this::poll);
        on(CommitOffsets.class, this::commit);
        on(ListCommittedOffsets.class, this::list);
        on(Claimed.class, notice -> learn(notice.slot(), notice.claim()));
    }

    private SendOk append(Send request) {
        var batch = join();
        int index = batch.sends.size();
        batch.sends.add(request);
        finished.await(() -> batch.done);
        return new SendOk(offsetsInSlot.get(batch.slot).get(index));
    }

    private PollOk poll(Poll request) {
        var batch = join();
        finished.await(() -> batch.done);
        var pages = new TreeMap<String, List<Entry>>();
        request.offsets().forEach((key, offset) -> {
            var log = logs.getOrDefault(key, List.of());
            if (offset < log.size()) {
                pages.put(key, List.copyOf(log.subList(offset.intValue(), log.size())));
            }
        });
        return new PollOk(pages);
    }

    private CommitOffsetsOk commit(CommitOffsets request) {
        var batch = join();
        request.offsets().forEach((key, offset) -> batch.commits.merge(key, offset, Math::max));
        finished.await(() -> batch.done);
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        var batch = join();
        finished.await(() -> batch.done);
        var offsets = new TreeMap<>(committed);
        offsets.keySet().retainAll(request.keys());
        return new ListCommittedOffsetsOk(offsets);
    }

    private Batch join() {
        if (open == null) {
            open = new Batch();
            after(Duration.ofMillis(3), this::flush);
        }
        return open;
    }

    private void flush() {
        finished.await(() -> running < 2);
        running++;
        var batch = open;
        open = null;
        if (batch.sends.isEmpty() && batch.commits.isEmpty()) {
            catchUp();
        } else {
            var claim = new Claim(id() + "-" + claims++, List.copyOf(batch.sends), new TreeMap<>(batch.commits));
            batch.slot = place(claim);
            fillUpTo(batch.slot);
        }
        running--;
        batch.done = true;
        finished.signalAll();
    }

    private long place(Claim claim) {
        for (long skip = 0; ; skip = 2 * skip + 1) {
            if (skip > 15) {
                catchUp();
            }
            long slot = Math.max(nextSlot, untried) + skip / 2;
            untried = slot + 1;
            if (take(slot, claim)) {
                return slot;
            }
        }
    }

    private boolean take(long slot, Claim claim) {
        if (!retry(() -> store.casOrCreate("slot " + slot, claim, claim))) {
            return false;
        }
        learn(slot, claim);
        peers().forEach(peer -> send(peer, new Claimed(slot, claim)));
        return true;
    }

    private void fillUpTo(long last) {
        while (nextSlot <= last) {
            Parallel.forEach(
                    this, LongStream.rangeClosed(nextSlot, last).boxed().toList(), slot -> {
                        if (!isTaken(slot)) {
                            take(slot, NOTHING);
                        }
                    });
        }
    }

    private void catchUp() {
        boolean more = true;
        for (int width = 1; more; width *= 2) {
            var slots = LongStream.range(nextSlot, nextSlot + width).boxed().toList();
            more = !Parallel.map(this, slots, this::isTaken).contains(false);
        }
    }

    private boolean isTaken(long slot) {
        if (known.containsKey(slot)) {
            return true;
        }
        var claim = retry(() -> store.read("slot " + slot));
        claim.ifPresent(found -> learn(slot, found));
        return claim.isPresent();
    }

    private void learn(long slot, Claim claim) {
        if (known.putIfAbsent(slot, claim) == null) {
            apply(slot, claim);
        }
        while (known.containsKey(nextSlot)) {
            nextSlot++;
        }
    }

    private void apply(long slot, Claim claim) {
        var offsets = new ArrayList<Long>();
        for (var send : claim.sends()) {
            var log = logs.computeIfAbsent(send.key(), unused -> new ArrayList<>());
            offsets.add((long) log.size());
            log.add(new Entry(log.size(), send.msg()));
        }
        offsetsInSlot.put(slot, offsets);
        claim.commits().forEach((key, offset) -> committed.merge(key, offset, Math::max));
    }

    void main() {
        serve();
    }
}
