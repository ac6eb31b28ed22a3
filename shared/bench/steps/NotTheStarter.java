package bench.steps;

/** The judge cannot read a {@link Part} of the nodes. The message continues "the nodes". */
final class NotTheStarter extends RuntimeException {
    private static final long serialVersionUID = 1;

    NotTheStarter(String difference) {
        super(difference, null, false, false);
    }
}
