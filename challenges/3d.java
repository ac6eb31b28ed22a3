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
 * 3d: Broadcast with few messages. Each node tells a hub at once what its clients tell it, and the hub tells everybody, at most
 * once a period. Where the hub does not answer two nodes in time, the second takes its place, and all follow who hear of it.
 *
 * <p>Each node logs what its clients tell it, so the lengths of all logs say what a node has (a version vector). Every message
 * carries them, and is an acknowledgement too. A node cares that its hub has all it has, and a hub that everybody has: who does
 * not show it in time is asked, and both give what the other lacks (anti-entropy: Demers et al., 1987).
 */
class BroadcastNode extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<JsonNode> messages) {}

    // tag::state[]
    /** How long the teller's logs are, and the ends that its hearer lacks. Told, or asked for: then the hearer answers alike. */
    record News(Map<String, Integer> lengths, Map<String, List<JsonNode>> ends) implements Notice, Request<News> {}

    record AskFor(String peer) implements Notice {} // whom one cannot reach, another may

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Map<String, List<JsonNode>> logs = new HashMap<>(); // by node and life
    private final Map<String, Map<String, Integer>> known = new HashMap<>(); // the lengths that each peer last told
    private final List<JsonNode> own = new ArrayList<>(); // this node's log in this life
    private int view; // says who the hub is; the greatest wins
    private boolean telling; // as the hub it has told all, and its next turn is to come
    // end::state[]

    BroadcastNode() {
        whenInitialised(() -> logs.put(id() + "-" + Integer.toHexString(random().nextInt()), own));
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            if (seen.add(m.message()) && own.add(m.message())) spread(); // then answer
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
        atMostEvery(Duration.ofSeconds(2), () -> go(() -> check(lengths()))); // on a slow network they overlap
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

    // tag::learn[]
    private News newsFor(String peer) {
        var has = known.getOrDefault(peer, known.getOrDefault(hub(view), Map.of())); // or what the hub has, we guess
        var ends = new HashMap<>(logs);
        ends.keySet().removeIf(n -> has.getOrDefault(n, -1) >= logs.get(n).size());
        ends.replaceAll((name, log) -> log.subList(has.getOrDefault(name, 0), log.size()));
        return new News(lengths(), ends);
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
        if (seen.size() > before && !from.equals(hub(view)) && !telling) go(this::spread);
        if (isBehind(lengths(), news.lengths())) go(() -> ask(from, false)); // for what an earlier life had
    }
    // end::learn[]

    // tag::spread[]
    Duration period = Duration.ofMillis(350); // a value waits half of it in the mean; a variant has another one

    private void spread() {
        boolean isHub = hub(view).equals(id());
        var next = hub(isHub ? view + 1 : view); // who hears at once: the hub, and from the hub the next node
        for (var peer : peers()) if (peer.equals(next) || isHub && !telling) send(peer, newsFor(peer));
        if (!isHub || telling) return;
        var told = lengths();
        telling = true;
        after(period, () -> {
            telling = false;
            if (!told.equals(lengths())) spread();
        });
    }

    private void check(Map<String, Integer> had) { // who has not shown after a while that it has this is asked
        var timeout = hub(view).equals(id()) ? medianTimeout(News.class) : timeout(hub(view), News.class);
        sleep(Duration.ofMillis(Math.min(timeout.toMillis(), 5_000))); // better to ask in vain than to repair late
        for (var peer : hub(view).equals(id()) ? peers() : List.of(hub(view)))
            if (isBehind(known.getOrDefault(peer, Map.of()), had)) go(() -> ask(peer, false));
    }

    private static boolean isBehind(Map<String, Integer> one, Map<String, Integer> other) {
        return other.keySet().stream().anyMatch(log -> one.getOrDefault(log, -1) < other.get(log));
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
    // end::spread[]

    void main() {
        serve();
    }
}
