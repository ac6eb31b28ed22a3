package scenarios;

/** The two nodes that a scenario compares. */
enum Design {
    FIRST_ATTEMPT("First attempt"),
    SOLUTION("Solution");

    private final String label;

    Design(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    String fileIn(Scenario.Setup setup) {
        return this == FIRST_ATTEMPT ? setup.firstAttempt() : setup.solution();
    }
}
