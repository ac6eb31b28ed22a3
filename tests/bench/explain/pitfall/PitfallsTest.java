package bench.explain.pitfall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.explain.Explanation;
import bench.explain.Investigation;
import bench.run.Failure;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import testing.Runs;

/** An explanation begins with what JSON or the constructor did to a node, and only if that can matter. */
class PitfallsTest {
    private static final Trial TRIAL = Runs.trial("-w echo --node-count 1 --rate 5 --time-limit 1");

    private static final String GROW_SET = """
        static class GrowSet {
            final Set<String> values = new TreeSet<>();
            public int getSize() { return values.size(); }
            static GrowSet of(String value) { GrowSet set = new GrowSet(); set.values.add(value); return set; }
        }
        """;

    /** Takes the declaration of a component, and an expression that turns {@code gossip} into the echo. */
    private static final String GOSSIP = """
        record Gossip(%s) implements Request<GossipOk> {}
        record GossipOk(String text) {}
        { on(Gossip.class, gossip -> new GossipOk(%s)); }
        """;

    private static Explanation explain(NodeSource source) throws SourceProblem {
        return explain(source, TRIAL);
    }

    private static Explanation explain(NodeSource source, Trial trial) throws SourceProblem {
        Nodes nodes = source.load();
        Failure failure = Runs.firstFailure(nodes, trial);
        return new Investigation(source, nodes, () -> {})
                .investigate("A.java", failure, "replay")
                .orElseThrow()
                .explanation();
    }

    private static void assertBegins(Explanation explanation, String start) {
        assertTrue(explanation.why().startsWith(start), explanation.why());
    }

    private static void assertPasses(NodeSource source) throws SourceProblem {
        assertEquals(Verdict.PASS, Runs.simulate(source.load(), TRIAL, 1).verdict());
    }

    @Test
    void lostContentComesFirst() throws SourceProblem {
        Explanation explanation = explain(EchoNode.of(
                GROW_SET + GOSSIP.formatted("GrowSet seen", "String.join(\"\", gossip.seen().values)"),
                "GrowSet set = GrowSet.of(text); return rpc(id(), new Gossip(set)).text();"));

        assertBegins(
                explanation,
                "n0 sent Gossip.seen.values with 1 value, and n0's handler got it with none."
                        + " GrowSet does not survive JSON. Make it a record, or send a List.");
        assertEquals("changed by json", explanation.cause());
    }

    @Test
    void anUnreadableMessageGetsARemedyThatWorks() throws SourceProblem {
        String members = "sealed interface Change {} record Added(String text) implements Change {}"
                + GOSSIP.formatted("List<Change> newChanges", "((Added) gossip.newChanges().getFirst()).text()");
        String handler = "return rpc(id(), new Gossip(List.of(new Added(text)))).text();";
        String remedy = "@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)";
        NodeSource source = EchoNode.of(members, handler);
        Explanation explanation = explain(source);

        assertBegins(explanation, "n0 sent Gossip.newChanges[0], and n0 could not read it.");
        assertContains(explanation.why(), "Annotate Change with " + remedy);
        assertFalse(explanation.why().contains("RpcError"), explanation.why());
        assertContains(Runs.simulate(source.load(), TRIAL, 1).log().getFirst(), "Annotate Change with " + remedy);
        assertPasses(EchoNode.of(remedy + members, handler));
    }

    @Test
    void aValueFromAStoreIsComparedAndItsRemedyIsLogged() throws SourceProblem {
        NodeSource source =
                EchoNode.of("record Dot(String origin, int number) {} record Table(Map<Dot, String> rows) {}", """
                    var store = new Kv<>(this, Kv.LIN, Table.class);
                    store.write(text, new Table(Map.of(new Dot(id(), 1), text)));
                    return store.read(text).orElseThrow().rows().get(new Dot(id(), 1));
                    """);

        assertBegins(explain(source), "n0 stored Table.rows, and n0 could not read it. The keys of a map must be");
        assertContains(Runs.simulate(source.load(), TRIAL, 1).log().getFirst(), "Send a list of records");
    }

    /** The write-ahead log converts its records in this way. The sender's later change must not hide the loss. */
    @Test
    void aValueFromALogIsComparedWithWhatItWasWhenWritten() throws SourceProblem {
        Explanation explanation = explain(EchoNode.of(GROW_SET + "record Saved(GrowSet set) {}", """
            GrowSet set = GrowSet.of(text);
            String line = Json.toText(new Saved(set));
            set.values.clear();
            return String.join("", Json.MAPPER.readValue(line, Saved.class).set().values);
            """));

        assertBegins(explanation, "n0 stored Saved.set.values with 1 value, and n0 read it back with none.");
    }

    @Test
    void anotherBugIsNotBlamedOnHarmlessDifferences() throws SourceProblem {
        String members = """
                static class Item {
                    public String text;
                    transient int cache;
                    @JsonIgnore int ignored;
                    int neverRead;
                }
                static Item item(String text) {
                    Item item = new Item();
                    item.text = text; item.cache = 1; item.ignored = 2; item.neverRead = 3;
                    return item;
                }
                """
                + GOSSIP.formatted(
                        "Item item, Collection<Integer> numbers, HashMap<String, Integer> names, Optional<String> none",
                        "gossip.item().text + gossip.item().cache + gossip.item().ignored");
        Explanation explanation = explain(EchoNode.of(members, """
            var names = new LinkedHashMap<String, Integer>();
            names.put("b", 1);
            names.put("a", 2);
            return rpc(id(), new Gossip(item(text), new TreeSet<>(List.of(1)), names, null)).text();
            """));

        assertNotEquals("changed by json", explanation.cause());
        assertFalse(explanation.why().contains("JSON"), explanation.why());
    }

    @Test
    void aLostFieldDoesNotHideAnotherBug() throws SourceProblem {
        var source = new NodeSource(Path.of("A.java"), """
            import java.util.*; import node.*;
            class A extends Node {
                static class Item { public int value; int hops; }
                record Gossip(Item item) implements Notice {}
                record Topology() implements Request<TopologyOk> {}
                record TopologyOk() {}
                record Broadcast(int message) implements Request<BroadcastOk> {}
                record BroadcastOk() {}
                record Read() implements Request<ReadOk> {}
                record ReadOk(Set<Integer> messages) {}
                final Set<Integer> seen = new TreeSet<>();
                A() {
                    on(Topology.class, request -> new TopologyOk());
                    on(Read.class, request -> new ReadOk(seen));
                    on(Gossip.class, gossip -> { gossip.item().hops++; seen.add(gossip.item().value); });
                    on(Broadcast.class, request -> {
                        Item item = new Item();
                        item.value = request.message();
                        item.hops = 1;
                        seen.add(item.value);
                        for (String peer : peers()) {
                            if (!peer.equals("n2")) send(peer, new Gossip(item));
                        }
                        return new BroadcastOk();
                    });
                }
            }
            """);
        Explanation explanation = explain(source, Runs.trial("-w broadcast --node-count 3 --rate 10 --time-limit 1"));

        assertContains(explanation.why(), "Gossip.item.hops");
        assertContains(explanation.why(), "or because of a separate bug");
        assertContains(explanation.why(), "n1 skipped `send()`");
    }

    @Test
    void aNumberOfAnotherClassExplainsAFailedCast() throws SourceProblem {
        Explanation explanation = explain(EchoNode.of(
                GOSSIP.formatted("Object count", "\"\" + (Long) gossip.count()"),
                "rpc(id(), new Gossip(5L)); return text;"));

        assertBegins(explanation, "n0 sent Gossip.count as Long, and n0's handler got it as Integer.");
    }

    @Test
    void aGetterCannotChangeATypeThatTheReceiverLooksFor() throws SourceProblem {
        assertPasses(EchoNode.of("""
            record Ask(String text) implements Request<AskOk> {
                public String getType() { return "FULL"; }
                public long getMsgId() { return 1; }
            }
            record AskOk(String text) { public String getType() { return "FULL"; } }
            { on(Ask.class, ask -> new AskOk(ask.text())); }
            """, "return rpc(id(), new Ask(text)).text();"));
    }

    @Test
    void gettersCanStillSupplyTheFieldsAndTheTypeOfAnotherRecord() throws SourceProblem {
        assertPasses(EchoNode.of(
                GOSSIP.formatted("String text", "gossip.text()") + """
                    record Alias(String other) implements Request<GossipOk> {
                        public String getType() { return "gossip"; }
                        public String getText() { return other; }
                    }
                    """, "return rpc(id(), new Alias(text)).text();"));
    }

    @Test
    void aGetterThatGivesAMessageAnUnknownTypeIsNamed() throws SourceProblem {
        Explanation explanation = explain(EchoNode.of(
                GOSSIP.formatted("String text", "gossip.text()") + """
                    record Alias(String text) implements Request<GossipOk> { public String getType() { return "FULL"; } }
                    """, "return rpc(id(), new Alias(text)).text();"));

        assertBegins(explanation, "n0 sent Alias with the type `FULL`");
        assertContains(explanation.why(), "getType() replaces the message's type");
    }

    @Test
    void anIdFromAFieldInitialiserIsNamedWithItsLine() throws SourceProblem {
        Explanation explanation =
                explain(EchoNode.of("final String name = \"\" + id();", "return name.equals(id()) ? text : name;"));

        assertBegins(explanation, "id() returned null at line 6.");
        assertContains(explanation.why(), "whenInitialised()");
    }
}
