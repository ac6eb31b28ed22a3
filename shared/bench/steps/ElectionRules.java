package bench.steps;

import java.util.List;

/** Terms and votes: sections 5.1 and 5.2 of the Raft paper. */
public final class ElectionRules {
    private static final StepRule TERMS_GROW = new StepRule("8a", "rising terms", "A node's term never decreases.")
            .forbids(
                    Step.TermChanged.class,
                    step -> step.node().term() < step.before(),
                    step -> "went back from term %d to term %d"
                            .formatted(step.before(), step.node().term()));

    private static final StepRule OLD_MESSAGES = new StepRule(
                    "8a", "old messages", "A message of an earlier term changes nothing.")
            .watches(
                    Part.VOTE,
                    Part.ROLE,
                    Part.KNOWN_LEADER,
                    Part.LOG,
                    Part.MATCH_INDEX,
                    Part.VOTE_MESSAGES,
                    Part.HEARTBEATS,
                    Part.APPENDS,
                    Part.SNAPSHOT_MESSAGES,
                    Part.ACKNOWLEDGEMENTS)
            .forbids(
                    Step.Reacted.class,
                    step -> step.messageTerm() < step.ownTerm(),
                    step -> "let %s of term %d change its %s"
                            .formatted(step.message().type(), step.messageTerm(), step.what()));

    public static final StepRule ONE_VOTE = new StepRule(
                    "8a",
                    "one vote",
                    "A node votes for one candidate per term, and remembers its vote for the whole term.")
            .assumes(Part.ROLE, Part.VOTE_MESSAGES)
            .forbids(
                    Step.Voted.class,
                    step -> !step.ballot().keeps(step.earlier()) && !step.isForWinner(),
                    step -> "voted for %s in term %d, after voting for %s"
                            .formatted(
                                    step.ballot().candidate(),
                                    step.ballot().term(),
                                    step.earlier().candidate()))
            .forbids(
                    Step.BallotSettled.class,
                    step -> !step.node().isPromiseKeptBy(step.node().ballot()),
                    step -> "is in %s, but has told another node of %s"
                            .formatted(
                                    step.node().ballot(), step.node().promises().ballot()),
                    Part.VOTE);

    private static final StepRule MAJORITY = new StepRule(
                    "8a",
                    "counting votes",
                    "A candidate becomes leader only with this term's votes from a majority of the members.")
            .keptBy("startElection")
            .assumes(Part.ROLE, Part.VOTE_MESSAGES, Part.CONFIGURATIONS)
            .allowsOwnMessagesBeside(Part.VOTE, Part.VOTE_MESSAGES, Part.CONFIGURATIONS)
            .forbids(
                    Step.Elected.class,
                    step -> !step.node().isMajority(step.node().voters()),
                    step -> "became leader of term %d with %s (members: %s)"
                            .formatted(
                                    step.node().term(),
                                    step.node().voters().isEmpty()
                                            ? "no votes"
                                            : "the votes of "
                                                    + String.join(
                                                            " and ", step.node().voters()),
                                    String.join(
                                            ", ", step.node().configurations().getLast())));

    public static final StepRule ONE_LEADER = new StepRule(
                    "8a", "one leader", "Only the one winner of a term's election acts as leader in that term.")
            .assumes(Part.ROLE)
            .watches(Part.HEARTBEATS, Part.APPENDS, Part.SNAPSHOT_MESSAGES)
            .forbids(
                    Step.Elected.class,
                    step -> !winner(step.node()).equals(step.node().id()),
                    step -> "became leader of term %d, which %s had won"
                            .formatted(step.node().term(), winner(step.node())))
            .forbids(
                    Step.BallotSettled.class,
                    step -> step.node().isLeader()
                            && !step.node().hasWon(step.node().term()),
                    step -> "stayed leader in term %d, which it has not won"
                            .formatted(step.node().term()))
            .forbids(
                    Step.Led.class,
                    step -> !step.node().hasWon(step.term()),
                    step -> "sent %s in term %d, which it has not won".formatted(step.type(), step.term()));

    static final List<StepRule> ALL = List.of(TERMS_GROW, OLD_MESSAGES, ONE_VOTE, MAJORITY, ONE_LEADER);

    private ElectionRules() {}

    private static String winner(Replica claimant) {
        return claimant.group().leaderOf(claimant.term()).orElse(claimant.id());
    }
}
