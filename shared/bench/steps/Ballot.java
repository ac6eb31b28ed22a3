package bench.steps;

/** A term, and a node's vote in it. The candidate is "null" if there is no vote. */
record Ballot(long term, String candidate) {
    static Ballot withoutVote(long term) {
        return new Ballot(term, "null");
    }

    /** Whether a node with this term and vote can no longer act against {@code promised}. */
    boolean keeps(Ballot promised) {
        return term > promised.term || equals(promised) || promised.equals(withoutVote(term));
    }

    @Override
    public String toString() {
        return "term " + term + (equals(withoutVote(term)) ? " with no vote" : " with a vote for " + candidate);
    }
}
