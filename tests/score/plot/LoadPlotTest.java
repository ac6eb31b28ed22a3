package score.plot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Test;
import score.Sweeps;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

class LoadPlotTest {
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    @Test
    void theKeyGivesEachDesignsWaitAtTheRateOfInterest() {
        List<Sweeps.OfAnswer> sweeps = List.of(
                sweep("fast", row(1_000, "sustained", 2), row(10_000, "sustained", 4.26)),
                sweep("slow", row(1_000, "sustained", 200), row(2_000, "overloaded", 900)),
                sweep("never", row(1_000, "overloaded", 5_000)),
                sweep("sparse", row(1_000, "sustained", 30), row(20_000, "overloaded", 700)));

        Document svg =
                Jsoup.parse(new LoadPlot(sweeps, Optional.of(new BigDecimal("10000.0"))).svg(), Parser.xmlParser());

        assertEquals(
                List.of(
                        "p99 wait at 10,000 requests/s:",
                        "fast: 4.3 ms",
                        "slow: overloaded",
                        "never: overloaded",
                        "sparse: not measured"),
                svg.select(".entry").eachText().subList(0, 5));
        assertTrue(svg.select(".entry").text().contains("hollow: first rate not sustained"));
        assertEquals(
                List.of("never", "slow", "sparse"),
                svg.select("path.hollow").eachAttr("data-design").stream()
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static Sweeps.OfAnswer sweep(String design, Sweeps.Row... rows) {
        return new Sweeps.OfAnswer("5c", design, "rate", null, List.of(rows));
    }

    private static Sweeps.Row row(int rate, String result, double waitMillis) {
        String json = """
            {"value": %s, "verdict": "pass", "problem": "", "cost": {"serverMsgsPerOp": {}},
             "load": {"result": "%s", "p99WaitMs": %s, "busiest": "n0", "failure": ""}}
            """;
        return JSON.readValue(json.formatted(rate, result, waitMillis), Sweeps.Row.class);
    }
}
