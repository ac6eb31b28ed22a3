package site;

import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Area;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Places the texts of a diagram one after another, each where it covers the least. */
final class TextLayout {
    /** The average width of a character in a wide sans-serif font. The reader's own font is unknown. */
    static final double CHARACTER_WIDTH = 6.7;

    static final double LINE_HEIGHT = 14;

    /** An arrow behind a text is a blemish, but two texts on top of each other are unreadable. */
    private static final int ARROW_PENALTY = 1;

    private static final int TEXT_PENALTY = 10;
    private static final int OUTSIDE_PENALTY = 100;

    /** A possible place for a text: a box, rotated by {@code radians} about the origin and then moved to (x, y). */
    record Place(double x, double y, double radians, Rectangle2D box) {
        static Place upright(double left, double top, double width, double height) {
            return new Place(0, 0, 0, new Rectangle2D.Double(left, top, width, height));
        }

        private Shape outline() {
            AffineTransform transform = AffineTransform.getTranslateInstance(x, y);
            transform.rotate(radians);
            return transform.createTransformedShape(box);
        }
    }

    private final Rectangle2D page;
    private final List<Shape> arrows = new ArrayList<>();
    private final List<Shape> texts = new ArrayList<>();

    TextLayout(Rectangle2D page) {
        this.page = page;
    }

    static double width(String text) {
        return CHARACTER_WIDTH * text.length();
    }

    void avoidArrow(double x1, double y1, double x2, double y2) {
        var line = new Rectangle2D.Double(0, -1, Math.hypot(x2 - x1, y2 - y1), 2);
        arrows.add(new Place(x1, y1, Math.atan2(y2 - y1, x2 - x1), line).outline());
    }

    /** Reserves and returns the place that covers the least. Among equally good places, the first one wins. */
    Place choose(List<Place> candidates) {
        Place best =
                candidates.stream().min(Comparator.comparingLong(this::penalty)).orElseThrow();
        texts.add(best.outline());
        return best;
    }

    private long penalty(Place place) {
        Shape outline = place.outline();
        long outside = page.contains(outline.getBounds2D()) ? 0 : OUTSIDE_PENALTY;
        return outside + TEXT_PENALTY * overlaps(outline, texts) + ARROW_PENALTY * overlaps(outline, arrows);
    }

    private static long overlaps(Shape shape, List<Shape> others) {
        return others.stream().filter(other -> intersect(shape, other)).count();
    }

    private static boolean intersect(Shape first, Shape second) {
        var common = new Area(first);
        common.intersect(new Area(second));
        return !common.isEmpty();
    }
}
