///usr/bin/env true; exec "$(dirname "$0")/../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../shared/node/*.java
//SOURCES ../shared/kv/*.java
//MAIN LogNode

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Duration;
import java.util.*;
import kv.Incarnation;
import node.*;
import tools.jackson.databind.JsonNode;

/**
 * 5c: Logs in one order that nobody has to be asked for. Each node takes every key's messages, with offsets by a Lamport clock:
 * greater than all that it knows of, and no other node's. A poll must not show a message while an earlier one may turn up. So
 * nodes promise that what they take later comes later, and polls see what lies below the least promise: the stable prefix. News
 * and promises go through a hub, the first node. What a node has not yet told dies with it; the stage ends none.
 */
final class LogNode extends Node {
    private static final Duration PERIOD = Duration.ofMillis(70); // or a round trip; most messages show after two
    private static final long EPOCH = 1_000_000_000_000L; // a node that begins anew takes all clocks to the next

    record Send(String key, JsonNode msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<Entry>> msgs) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY) // [offset, msg]
    record Entry(long offset, JsonNode msg) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    // tag::clients[]
    @JsonFormat(shape = JsonFormat.Shape.ARRAY) // no names: the hub writes each event once for every leaf
    record Event(String key, long offset, boolean isCommit, JsonNode msg) {}

    /** With these the sender has told so many events, and heard so many; no other message comes up to {@code promise}. */
    record News(List<Event> events, int told, int heard, long promise, long clock) implements Request<News> {}

    private final class Link { // between the hub and a leaf, for one epoch
        final Queue<Event> outbox = new LinkedList<>(List.of(logs, commits).stream()
                .flatMap(byKey -> byKey.values().stream())
                .flatMap(log -> log.values().stream())
                .toList()); // all there is, and then all that comes, until the other end has heard it
        int delivered, heard; // how many events have left this outbox, and have come from the other end's
        long ourPromise = Long.MIN_VALUE, theirPromise = -1;
    }

    private final Map<String, TreeMap<Long, Event>> logs = new TreeMap<>(), commits = new TreeMap<>();
    private final Map<String, Link> links = new TreeMap<>();
    private long clock, stable, birth = Long.MAX_VALUE; // offsets: greatest known, last to show, where this life began
    private boolean hubHasAsked; // in this period: then a leaf need not

    LogNode() {
        on(Send.class, m -> {
            while (stable < birth) sleep(PERIOD);
            clock = (clock / nodes().size() + 1) * nodes().size() + nodes().indexOf(id());
            keep(new Event(m.key(), clock, false, m.msg()), null);
            return new SendOk(clock);
        });
        on(Poll.class, m -> {
            while (stable < birth) sleep(PERIOD);
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, from) -> {
                var shown = logs.getOrDefault(key, new TreeMap<>()).subMap(from, Math.max(from, stable + 1));
                var page = shown.values().stream().limit(1000).map(event -> new Entry(event.offset(), event.msg()));
                if (!shown.isEmpty()) msgs.put(key, page.toList());
            });
            return new PollOk(msgs);
        });
        // end::clients[]
        on(CommitOffsets.class, m -> {
            m.offsets().forEach((key, offset) -> keep(new Event(key, offset, true, null), null));
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> {
            while (stable < birth) sleep(PERIOD);
            var offsets = new TreeMap<String, Long>();
            for (var key : m.keys())
                if (commits.containsKey(key)) offsets.put(key, commits.get(key).lastKey());
            return new ListCommittedOffsetsOk(offsets);
        });
        on(News.class, (news, from) -> {
            while (links.isEmpty()) sleep(PERIOD);
            hubHasAsked = from.equals(nodes().getFirst());
            learn(from, news);
            return newsFor(links.get(from));
        });
        whenInitialised(() -> go(() -> {
            clock = birth = Incarnation.of(this) * EPOCH;
            for (var peer : peers()) if (List.of(id(), peer).contains(nodes().getFirst())) links.put(peer, new Link());
            var period = id().equals(nodes().getFirst()) ? PERIOD : PERIOD.plusMillis(5); // the hub comes first
            links.keySet().forEach(peer -> atMostEvery(period, () -> exchange(peer, links.get(peer))));
            if (links.isEmpty()) stable = Long.MAX_VALUE - 1; // nothing turns up at a node alone
        }));
    }

    // tag::exchange[]
    private void exchange(String peer, Link link) {
        long promise = newsFor(link).promise();
        boolean isDue = !hubHasAsked && (!link.outbox.isEmpty() || promise > link.ourPromise);
        hubHasAsked = false;
        if (!isDue) return;
        learn(peer, retry(() -> rpc(peer, newsFor(links.get(peer)))));
        link.ourPromise = promise;
    }

    private News newsFor(Link link) {
        var events = link.outbox.stream().limit(10_000).toList(); // the rest goes a period later
        long promise = events.size() < link.outbox.size() ? -1 : clock;
        for (var other : links.values()) if (other != link) promise = Math.min(promise, other.theirPromise);
        return new News(events, link.delivered + events.size(), link.heard, promise, clock);
    }

    private void learn(String from, News news) {
        if (news.clock() / EPOCH < clock / EPOCH) return; // told by a life that has ended, perhaps
        if (news.clock() / EPOCH > clock / EPOCH) links.replaceAll((peer, old) -> new Link());
        var link = links.get(from);
        news.events().forEach(event -> keep(event, link));
        link.heard = Math.max(link.heard, news.told());
        for (; link.delivered < news.heard(); link.delivered++) link.outbox.remove();
        link.theirPromise = Math.max(link.theirPromise, news.promise());
        clock = Math.max(clock, news.clock()) + news.events().size() * (links.size() - 1L); // a hub runs ahead
        stable = Math.max(stable, Math.min(link.theirPromise, newsFor(link).promise())); // both sides: all nodes
    }

    private void keep(Event event, Link from) {
        var log = (event.isCommit() ? commits : logs).computeIfAbsent(event.key(), key -> new TreeMap<>());
        if (event.isCommit() ? log.ceilingKey(event.offset()) != null : log.containsKey(event.offset())) return;
        if (event.isCommit()) log.clear(); // only the greatest counts: to read and commit costs no memory
        log.put(event.offset(), event);
        for (var link : links.values()) if (link != from) link.outbox.add(event);
    }
    // end::exchange[]

    void main() {
        serve();
    }
}
