package plot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Test;

class PointLabelsTest {
    private static Element labelled(String content) {
        Element svg = Jsoup.parse("<svg>" + content + "</svg>", Parser.xmlParser());
        new PointLabels(svg, 400).write(List.of("full-mesh"));
        return svg;
    }

    @Test
    void aNameAvoidsTheLineThroughItsPoint() {
        Element box = labelled("<path d='M0 100 L400 100'/><circle cx='200' cy='100'/>")
                .expectFirst("rect");

        int top = Integer.parseInt(box.attr("y"));
        assertTrue(top > 100 || top + Integer.parseInt(box.attr("height")) < 100, box::toString);
    }

    @Test
    void aNameStaysInsideThePicture() {
        assertEquals(
                "end",
                labelled("<circle cx='390' cy='100'/>").expectFirst("text").attr("text-anchor"));
    }
}
