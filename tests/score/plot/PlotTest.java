package score.plot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Test;
import score.Figure;

class PlotTest {
    @Test
    void zeroHasItsOwnTickOnALogarithmicAxis() {
        Axis.Scale scale = Axis.logarithmic("lag").fittedTo(DoubleStream.of(0, 10, 100, 1000));

        assertEquals(
                List.of("0", "10", "20", "50", "100", "200", "500", "1000"),
                scale.ticks().stream().map(Axis::label).toList());
        double[] places =
                DoubleStream.of(0, 10, 100, 1000).map(scale.fraction()).toArray();
        assertTrue(0 < places[0] && places[0] < places[1] && places[3] < 1);
        assertEquals(places[2] - places[1], places[3] - places[2], 1e-9);
    }

    @Test
    void aLinearAxisHasRoundTicks() {
        Axis.Scale scale = Axis.fromZero("share").fittedTo(DoubleStream.of(0.2, 0.41));

        assertEquals(
                List.of("0", "0.1", "0.2", "0.3", "0.4"),
                scale.ticks().stream().map(Axis::label).toList());
    }

    @Test
    void aStepIsAnArrowUnlessItChangesNothing() {
        Plot.Design first = design("first", 0, 9);
        Plot.Design second = design("second", 150, 1);
        Plot.Design same = design("same", 150, 1);
        var steps = List.of(new Plot.Step(first, second), new Plot.Step(second, same));

        Document svg = parse(new Plot("5c", List.of(first, second, same), steps).tradeOff());

        assertEquals(1, svg.select(".step").size());
        assertEquals(
                List.of("first", "second, same"),
                svg.select(".named").eachText().stream().sorted().toList());
    }

    @Test
    void aSingleDesignWithoutCostKeepsItsNameAsText() {
        var plot = new Plot("4", List.of(design("<b>&\u0007", 0, 0)), List.of());

        String svg = plot.tradeOff();

        assertEquals("<b>&\\u" + "0007", parse(svg).select(".named").text());
        assertFalse(svg.contains("NaN") || svg.contains("Infinity"), svg);
    }

    private static Document parse(String svg) {
        return Jsoup.parse(svg, Parser.xmlParser());
    }

    private static Plot.Design design(String name, double lag, double messages) {
        return new Plot.Design(name, false, true, Map.of(Figure.SERVERS, messages, Figure.LAG, lag));
    }
}
