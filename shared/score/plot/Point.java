package score.plot;

/**
 * A point in the units of a chart's axes.
 *
 * @param fails whether the design fails there, which makes its dot hollow
 */
public record Point(double x, double y, boolean fails) {
    public Point(double x, double y) {
        this(x, y, false);
    }
}
