package score;

/** The values that a figure may have, given the noise in its seeds. No figure is negative. */
public record Interval(double low, double high) {
    static Interval around(double value, double margin) {
        return new Interval(Math.max(0, value - margin), value + margin);
    }

    boolean contains(double value) {
        return low <= value && value <= high;
    }
}
