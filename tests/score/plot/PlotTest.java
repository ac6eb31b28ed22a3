package score.plot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Test;
import score.Figure;

class PlotTest {
    @Test
    void zeroHasItsOwnTickOnALogarithmicAxis() {
        Axis.Scale scale = Axis.logarithmic("lag").fittedTo(DoubleStream.of(0, 10, 100, 1000), 8);

        assertEquals(
                List.of("0", "10", "20", "50", "100", "200", "500", "1,000"),
                scale.ticks().stream().map(Axis::label).toList());
        double[] places =
                DoubleStream.of(0, 10, 100, 1000).map(scale.fraction()).toArray();
        assertTrue(places[0] == 0 && places[0] < places[1] && places[3] == 1);
        assertEquals(places[2] - places[1], places[3] - places[2], 1e-9);
    }

    @Test
    void aLinearAxisHasRoundTicks() {
        Axis.Scale scale = Axis.fromZero("share").fittedTo(DoubleStream.of(0.2, 0.41), 8);

        assertEquals(
                List.of("0", "0.1", "0.2", "0.3", "0.4", "0.5"),
                scale.ticks().stream().map(Axis::label).toList());
    }

    @Test
    void everyAxisHasATickAtEachEndAndNoValueBeyond() {
        var random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            double[] values = random.doubles(1 + i % 3)
                    .map(fraction -> Math.round(Math.pow(10, 6 * fraction) - 1) / 100d)
                    .toArray();
            for (Axis axis : List.of(Axis.linear("x"), Axis.fromZero("x"), Axis.logarithmic("x"))) {
                Axis.Scale scale = axis.fittedTo(DoubleStream.of(values), 8);

                assertEquals(0, scale.fraction().applyAsDouble(scale.ticks().getFirst()), 1e-9);
                assertEquals(1, scale.fraction().applyAsDouble(scale.ticks().getLast()), 1e-9);
                assertTrue(DoubleStream.of(values).map(scale.fraction()).allMatch(at -> -1e-6 < at && at < 1 + 1e-6));
            }
        }
    }

    @Test
    void bothEndsKeepTheirLabelsWhenTheTicksAreCrowded() {
        var chart = new Chart("wide", Axis.logarithmic("x"), Axis.fromZero("y"));
        chart.curve("a", List.of(new Point(1e4, 0), new Point(1e11, 1)));

        List<String> ticks =
                parse(chart.svg()).select(".tick[text-anchor=middle]").eachText();

        assertEquals("10,000", ticks.getFirst());
        assertEquals("100,000,000,000", ticks.getLast());
        assertTrue(ticks.size() < 8, ticks::toString);
    }

    @Test
    void aDesignHasALookOfItsOwnAndKeepsItOnAPage() {
        var page = new Palette();
        Document first = parse(page.paint(curves("a", "b \"$1\"", "c", "d", "e", "f")));
        Document second = parse(page.paint(curves("f", "g")));

        List<String> styles = first.select(".curve").eachAttr("style");
        for (int part : List.of(0, 1)) { // the colour, and the dashes
            assertEquals(
                    6,
                    styles.stream()
                            .map(style -> style.split(";")[part])
                            .distinct()
                            .count());
        }
        assertEquals(12, first.select(".dot[d~=^M[\\d.,]+m.*z$]").size());
        assertEquals(look(first, "f"), look(second, "f"));
        assertNotEquals(look(first, "a"), look(second, "g"));
    }

    @Test
    void aNameThatFitsNowhereIsInTheKeyBesideItsStroke() {
        String name = "long ".repeat(20) + "name";

        Document svg = parse(curves("short", name));

        assertEquals("short", svg.select(".named").text());
        assertEquals("short " + name, svg.select(".entry").text());
        assertEquals(4, svg.select(".curve").size());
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

    private static String curves(String... designs) {
        var chart = new Chart("curves", Axis.fromZero("x"), Axis.fromZero("y"));
        for (int i = 0; i < designs.length; i++) {
            chart.curve(designs[i], List.of(new Point(0, i), new Point(1, i)));
        }
        return chart.svg();
    }

    /** Returns the colour, the dashes and the shape of the dots. */
    private static String look(Document svg, String design) {
        Element dot = svg.expectFirst(".dot[data-design=" + design + "]");
        return dot.attr("style") + dot.attr("d").replaceFirst("M[^m]*", "");
    }

    private static Document parse(String svg) {
        return Jsoup.parse(svg, Parser.xmlParser());
    }

    private static Plot.Design design(String name, double lag, double messages) {
        return new Plot.Design(name, "", true, Map.of(Figure.SERVERS, messages, Figure.LAG, lag));
    }
}
