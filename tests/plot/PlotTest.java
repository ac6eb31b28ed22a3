package plot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Test;
import score.Figure;
import score.Samples;

class PlotTest {
    @Test
    void zeroLagHasItsOwnTickAndOnlyANoisyDesignHasAWhisker() {
        var plot = new Plot(
                "5c", List.of(design("noisy", 0, List.of(3.0, 9.0)), design("steady", 150, List.of(1.0, 1.01))));

        Document svg = Jsoup.parse(plot.front(), Parser.xmlParser());

        assertTrue(svg.select("text").eachText().contains("0"));
        assertEquals(1, svg.select("line[stroke*=--ink], path[stroke*=--ink]").size());
    }

    private static Plot.Design design(String name, double lag, List<Double> messages) {
        var samples = new Samples(Map.of(Figure.SERVERS.key(), messages, Figure.LAG.key(), List.of(lag, lag)));
        return new Plot.Design(name, false, true, samples.figures(), samples);
    }
}
