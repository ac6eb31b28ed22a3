package puzzles;

/**
 * One thing that the reader can do.
 *
 * @param subject the message, client or node that it concerns
 * @param action the text on its button
 */
public record Move(Kind kind, String subject, String action) {
    public enum Kind {
        REQUEST,
        DELIVER,
        DROP,
        DUPLICATE,
        TIMER,
        CRASH,
        SYNC,
        FINISH
    }

    @Override
    public String toString() {
        return subject + ": " + action;
    }
}
