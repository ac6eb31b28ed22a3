package scenarios;

/** A random choice did not go the way that a scenario assumes, so the recorder should try another seed. */
final class UnsuitableSeed extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnsuitableSeed(String assumption) {
        super(assumption);
    }
}
