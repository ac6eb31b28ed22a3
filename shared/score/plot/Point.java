package score.plot;

/** A point in the units of a chart's axes. */
public record Point(double x, double y, Tone tone) {
    /** What a point or a line means to the reader. {@link PictureStyle} has the colours. */
    public enum Tone {
        /** What the text is about, such as the course's solution. Its name is bold. */
        ACCENT("--link"),
        PLAIN("--ink"),
        /** A design that fails. Its point is hollow. */
        FAULT("--fault");

        private final String variable;

        Tone(String variable) {
            this.variable = variable;
        }

        String colour() {
            return "var(" + variable + ")";
        }
    }
}
