package bench.steps;

/** The nodes differ so much from the starter that their steps cannot be judged. The message continues "the nodes". */
final class NotTheStarter extends RuntimeException {
    private static final long serialVersionUID = 1;

    NotTheStarter(String difference) {
        super(difference, null, false, false);
    }
}
