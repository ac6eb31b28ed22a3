package claims;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import node.Json;
import node.Node;
import node.Request;
import node.RpcError;
import sim.Cluster;
import tools.jackson.databind.JsonNode;

/** Stages 1 and 2. */
final class EchoAndIdClaimsTest extends Experiments {
    private static final String ONE_FIELD = "tests/gallery/nodes/1-one-field.java";
    private static final String CRASHES = "--faults crash --rate 50 --seeds 3";

    record Echo(JsonNode echo) implements Request<EchoOk> {}

    record EchoOk(JsonNode echo) {}

    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(String id) {}

    private static JsonNode echo(Cluster<Node> cluster, String json) {
        return cluster.client("n0").call(new Echo(Json.MAPPER.readTree(json))).echo();
    }

    private static String firstIdAfterARestart(Cluster<Node> cluster) {
        cluster.crash("n0");
        cluster.restart("n0");
        return generate(cluster, "n0");
    }

    private static String generate(Cluster<Node> cluster, String node) {
        return cluster.client(node).call(new Generate()).id();
    }

    @Claim(page = "challenges/1.adoc", says = "with one client two handlers never overlap, and the node passes")
    void oneClientCannotRace() {
        check(ONE_FIELD, "--rate 50 --seeds 2").passes();
    }

    @Claim(page = "challenges/1.adoc", says = "There is then no await between setting `current` and reading it")
    void sleepingFirstRemovesTheRace() throws Exception {
        var node = copyOf(ONE_FIELD)
                .replacing("current = m.echo();", "")
                .replacing("return new EchoOk", "current = m.echo(); return new EchoOk");
        check(node, "--concurrency 4 --rate 50 --seeds 2").passes();
    }

    @Claim(page = "challenges/1.adoc", says = "comes back as `9.007199254740992E15`")
    void aDoubleRoundsALargeInteger() throws Exception {
        var cluster = start(1, copyOf("challenges/1.java").replacingAll("JsonNode echo", "double echo"));
        assertEquals(
                new BigDecimal("9.007199254740992E15"),
                echo(cluster, "9007199254740993").decimalValue());
    }

    @Claim(page = "challenges/1.adoc", says = "rejects a client that sends a JSON object")
    void aStringPayloadRejectsAnObject() {
        var cluster = start(1, "1-text");
        RpcError error = assertThrows(RpcError.class, () -> echo(cluster, "{}"));
        assertEquals(RpcError.MALFORMED_REQUEST, error.code());
    }

    @Claim(page = "challenges/1.adoc", says = "accepts anything, but the compiler can no longer check the reply")
    void aMapAcceptsAnyPayload() {
        var cluster = start(1, "1-body-back");
        for (String json : List.of("{\"a\":[1,null]}", "9007199254740993", "true")) {
            assertEquals(json, echo(cluster, json).toString());
        }
    }

    @Claim(page = "challenges/1.adoc", says = "does so, and it is correct")
    void takingTurnsRemovesTheRace() {
        check("tests/gallery/nodes/1-in-turn.java", "--concurrency 4 --rate 50 --seeds 2")
                .passes();
    }

    @Claim(page = "challenges/2.adoc", says = "For a harder test, add `--faults all`")
    void evenAStrictCheckDoesNotRequireSurvivingACrash() {
        String node = "challenges/variants/2-node-counter.java";
        check(node, "--strict --seeds 2").passes();
        check(node, "--faults all --rate 50 --seeds 3").failsWith("duplicated");
    }

    @Claim(page = "challenges/2.adoc", says = "n1 with count 10 and n11 with count 0 both give `n110`")
    void idsWithoutHyphensCollide() throws Exception {
        var node = copyOf("challenges/variants/2-node-counter.java").replacing(" + \"-\"", "");
        check(node, "--node-count 12 --nemesis= --time-limit 1 --seed 1").failsWith("duplicated", "\"n110\"");
    }

    @Claim(page = "challenges/2.adoc", says = "A crash together with a clock that is set back can repeat the label")
    void aStartUpTimeRepeatsOnlyIfTheClockIsSetBack() throws Exception {
        var cluster = start(1, copyOf("challenges/2.java").replacing("random().nextLong()", "now().toEpochMilli()"));
        Duration firstStart = cluster.elapsed();
        String first = firstIdAfterARestart(cluster);
        cluster.runFor(ofSeconds(1));
        assertNotEquals(first, firstIdAfterARestart(cluster));
        cluster.skewClock("n0", firstStart.minus(cluster.elapsed()));
        assertEquals(first, firstIdAfterARestart(cluster));
    }

    @Claim(page = "challenges/2.adoc", says = "The counter repeats, and the ID does not")
    void theIncarnationAndTheCounterAreBothNeeded() throws Exception {
        var node = copyOf("challenges/2.java");
        check("2", CRASHES).passes();
        check(node.replacing(" + incarnation", ""), CRASHES).failsWith("duplicated");
        check(node.replacing("counter++;", ""), CRASHES).failsWith("duplicated");
    }

    @Claim(page = "challenges/2.adoc", says = "the solution passes even without the name")
    void theNameMattersOnlyIfTwoNodesPickTheSameNumber() throws Exception {
        var node = copyOf("challenges/2.java");
        check(node.replacing("id() + ", ""), CRASHES).passes();
        var cluster = start(2, node.replacing("random().nextLong()", "42"));
        assertNotEquals(generate(cluster, "n0"), generate(cluster, "n1"));
    }

    @Claim(page = "challenges/2.adoc", says = "provided that the generator is properly seeded")
    void randomIdsNeedDifferentSeeds() {
        check("challenges/variants/2-uuid.java", CRASHES).passes();
        check("challenges/variants/2-seeded.java", "--seeds 5").failsWith("duplicated");
    }

    @Claim(page = "challenges/2.adoc", says = "2-snowflake.java --faults clock --seed 1` fails")
    void aClockThatIsSetBackRepeatsASnowflake() {
        check("challenges/variants/2-snowflake.java", "--faults clock --seed 1").failsWith("duplicated");
    }

    @Claim(page = "challenges/2.adoc", says = "a wrong clock spoils only their order")
    void aRandomNumberMakesAWrongClockHarmless() {
        check("challenges/variants/2-time-random.java", "--faults clock --seed 1")
                .passes();
        var cluster = start(1, "2-time-random");
        String earlier = generate(cluster, "n0");
        cluster.skewClock("n0", ofSeconds(-1));
        assertTrue(generate(cluster, "n0").compareTo(earlier) < 0);
    }

    @Claim(page = "challenges/2.adoc", says = "n1 can hand out 1001 before n0 hands out 2")
    void blocksGiveUpTheOrder() {
        List<String> nodes = List.of("n0", "n0", "n1", "n1", "n0");
        var counter = start(2, "2-lin-kv");
        var blocks = start(2, "2-lin-kv-blocks");
        assertEquals(
                List.of("1", "2", "3", "4", "5"),
                nodes.stream().map(node -> generate(counter, node)).toList());
        assertEquals(
                List.of("0", "1", "1000", "1001", "2"),
                nodes.stream().map(node -> generate(blocks, node)).toList());
    }

    @Claim(page = "challenges/2.adoc", says = "pass only because Maelstrom never partitions a node from its services")
    void aSharedCounterNeedsItsStore() {
        for (String variant : List.of("2-lin-tso", "2-lin-kv", "2-lin-kv-blocks")) {
            var cluster = start(2, variant);
            cluster.network().partition(List.of("n0"), List.of("lin-kv", "lin-tso"));
            assertThrows(RpcError.class, () -> generate(cluster, "n0"), variant);
        }
    }

    @Claim(page = "challenges/2.adoc", says = "a timestamp that never goes back within an incarnation")
    void aHybridClockKeepsItsOrderUntilARestart() throws Exception {
        var cluster = start(1, "2-hardened");
        String earlier = generate(cluster, "n0");
        cluster.skewClock("n0", ofSeconds(-10));
        assertTrue(generate(cluster, "n0").compareTo(earlier) > 0);
        assertTrue(firstIdAfterARestart(cluster).compareTo(earlier) < 0);
        var wallClockOnly = copyOf("challenges/variants/2-hardened.java")
                .replacing("Math.max(lastTimestamp + 1, wallClock)", "wallClock");
        check(wallClockOnly, "--time-limit 2 --seed 1").failsWith("duplicated");
    }
}
