package claims;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.time.Duration;
import node.Json;
import node.Node;
import node.Request;
import node.RpcError;
import sim.Cluster;
import tools.jackson.databind.JsonNode;

/** Stages 1 and 2. */
final class EchoAndIdClaimsTest extends Experiments {
    private static final String ONE_FIELD = "tests/gallery/nodes/1-one-field.java";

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
        return cluster.client("n0").call(new Generate()).id();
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
}
