package workshop.judge;

/** The steps of judging, from the cheapest to the most thorough. */
public enum Step {
    COMPILE("compile"),
    SMALL_RUN("small runs"),
    OFFICIAL_RUN("official run"),
    MORE_SEEDS("more seeds");

    private final String label;

    Step(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
