///usr/bin/env true; exec "$(dirname "$0")/../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../shared/node/*.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.*;
import node.*;
import tools.jackson.databind.JsonNode;

/**
 * 3e: Broadcast with fewer messages still: 3d with a longer period, which the leaves keep too. Each speaks shortly before
 * the hub's turn. Until then a value is in one memory, and a crash loses it though it was acknowledged.
 */
class BroadcastNode extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<JsonNode> messages) {}

    /** As in 3d; how long the oldest has waited; and a leaf's clock, or by it when to set out for the hub's turn (0: now). */
    record News(Map<String, Integer> lengths, Map<String, List<JsonNode>> ends, long waitedMillis, long clockMillis)
            implements Notice, Request<News> {}

    record AskFor(String peer) implements Notice {} // whom one cannot reach, another may

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Map<String, List<JsonNode>> logs = new HashMap<>(); // by node and life
    private final Map<String, Map<String, Integer>> known = new HashMap<>(); // the lengths that each peer last told
    private final Map<String, Long> aheadMillis = new HashMap<>(); // each peer's clock at its last word, less ours then
    private final List<JsonNode> own = new ArrayList<>(); // this node's log in this life
    private int view; // says who the hub is; the greatest wins

    BroadcastNode() {
        whenInitialised(() -> logs.put(id() + "-" + Integer.toHexString(random().nextInt()), own));
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            if (seen.add(m.message()) && own.add(m.message())) go(() -> spread(0));
            return new BroadcastOk();
        });
        on(News.class, (news, from) -> {
            learn(from, news);
            return newsFor(from);
        });
        on(AskFor.class, (m, from) -> {
            boolean isSilent = ask(from, true) & !ask(m.peer(), true); // both are asked; two silent: a slow network?
            if (isSilent && hub(view).equals(m.peer())) while (!hub(view).equals(id())) view++; // two asked in vain
        });
        every(Duration.ofMillis(periodMillis), () -> go(() -> check(lengths()))); // they overlap
        every(Duration.ZERO, () -> doubtSilence(lengths()));
    }

    private String hub(int view) {
        return nodes().get(Math.floorMod(view, nodes().size()));
    }

    private Map<String, Integer> lengths() {
        var lengths = new HashMap<>(Map.of("view", view)); // it grows, and is compared, like a log
        logs.forEach((name, log) -> lengths.put(name, log.size()));
        return lengths;
    }

    private News newsFor(String peer) {
        var has = known.getOrDefault(peer, known.getOrDefault(hub(view), Map.of())); // or what the hub has, we guess
        var ends = new HashMap<>(logs);
        ends.replaceAll((name, log) -> log.subList(Math.min(has.getOrDefault(name, 0), log.size()), log.size()));
        long now = now().toEpochMilli();
        long clock = hub(view).equals(id()) ? turnMillis + aheadMillis.getOrDefault(peer, -turnMillis) : now;
        return new News(lengths(), ends, Math.max(0, now - oldestMillis), clock);
    }

    private void learn(String from, News news) {
        known.put(from, news.lengths());
        view = Math.max(view, news.lengths().get("view"));
        int before = seen.size();
        news.ends().forEach((name, end) -> {
            var log = logs.computeIfAbsent(name, n -> new ArrayList<>());
            int had = news.lengths().get(name) - end.size(); // as the teller thinks; it may have been an earlier life
            if (had > log.size()) return;
            end.stream().skip(log.size() - had).forEach(log::add);
            seen.addAll(end);
        });
        if (from.equals(hub(view))) turnMillis = news.clockMillis();
        else aheadMillis.put(from, news.clockMillis() - now().toEpochMilli());
        if (seen.size() > before && !from.equals(hub(view))) go(() -> spread(news.waitedMillis()));
    }

    // tag::spread[]
    long periodMillis = 1200; // a value waits half of it in the mean, then travels two hops; a variant has another one
    long leadMillis = 200; // by which a leaf's word is there before the hub's turn, if it is not late
    long delayMillis = 400; // by which a value may miss its turn; then the hub tells it before time
    private long turnMillis; // the hub's last one, or when to set out for it; what it tells before time is none
    private long oldestMillis = Long.MAX_VALUE, dueMillis = Long.MAX_VALUE; // when the oldest here came, and is told

    private void spread(long waitedMillis) {
        long now = now().toEpochMilli(), passedMillis = now - turnMillis;
        long waitMillis = hub(view).equals(id())
                ? Math.min(periodMillis - passedMillis, periodMillis + delayMillis - waitedMillis)
                : passedMillis < 4 * periodMillis ? Math.floorMod(-leadMillis - passedMillis, periodMillis) : 0;
        oldestMillis = Math.min(oldestMillis, now - waitedMillis);
        long due = now + Math.max(0, waitMillis);
        if (due >= dueMillis) return;
        dueMillis = due;
        sleep(Duration.ofMillis(due - now));
        if (due != dueMillis) return; // it has been told
        if (hub(view).equals(id()) && Math.abs(due - turnMillis) >= periodMillis) turnMillis = due;
        for (var peer : peers()) if (peer.equals(hub(view)) || hub(view).equals(id())) send(peer, newsFor(peer));
        oldestMillis = dueMillis = Long.MAX_VALUE;
    }
    // end::spread[]

    private void check(Map<String, Integer> had) {
        var timeout = hub(view).equals(id()) ? medianTimeout(News.class) : timeout(hub(view), News.class);
        sleep(Duration.ofMillis(Math.min(timeout.toMillis(), 5_000) + 2 * periodMillis));
        for (var peer : hub(view).equals(id()) ? peers() : List.of(hub(view))) {
            var has = known.getOrDefault(peer, Map.of());
            if (had.keySet().stream().anyMatch(l -> has.getOrDefault(l, -1) < had.get(l))) go(() -> ask(peer, false));
        }
    }

    private void doubtSilence(Map<String, Integer> had) { // a hub that has died while telling all is silent too
        sleep(Duration.ofSeconds(10));
        var next = hub(nodes().indexOf(id()) + (hub(view - 1).equals(id()) ? 2 : 1)); // in the ring of the leaves
        if (had.equals(lengths()) && !next.equals(id()) && !had.equals(known.get(next))) ask(next, false);
        else if (!had.equals(lengths()) && !hub(view).equals(id())) known.remove(next); // it has heard the hub since
    }

    private boolean ask(String peer, boolean isForAnother) { // whether it answers
        try { // measured by its own answers, a hub could get ever slower
            learn(peer, rpc(peer, newsFor(peer), timeoutOfOthers(hub(view), News.class)));
            return true;
        } catch (RpcError e) {
            if (!isForAnother) send(peers().get(random().nextInt(peers().size())), new AskFor(peer));
            return false;
        }
    }

    void main() {
        serve();
    }
}
