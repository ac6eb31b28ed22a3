package bench.steps;

import java.util.List;

/** Two-phase commit: chapter 9c. */
final class CommitRules {
    private static final StepRule LOCKS = new StepRule(
                    "9c",
                    "locking",
                    "A shard that votes yes locks the transaction's keys, and admits no conflicting transaction until"
                            + " the decision.")
            .assumes(Part.SHARDS, Part.TRANSACTIONS, Part.UPDATES)
            .forbids(
                    AppliedCommand.class,
                    step -> step.votesYes()
                            && !step.after().isLockedBy(step.id())
                            && !step.attempt().isDecided()
                            && step.attempt().writesTo(step.shard()),
                    step -> "voted yes on transaction %s in shard %d without locking its keys"
                            .formatted(step.id(), step.shard()))
            .forbids(
                    AppliedCommand.class,
                    step -> step.admitsTransaction() && step.conflictingHolder().isPresent(),
                    step -> "admitted transaction %s to shard %d while transaction %s had locked one of its keys"
                            .formatted(
                                    step.id(),
                                    step.shard(),
                                    step.conflictingHolder().orElseThrow()));

    private static final StepRule UNANIMOUS = new StepRule(
                    "9c", "unanimity", "A transaction commits only after all of its shards have voted yes.")
            .keptBy("coordinate")
            .assumes(Part.SHARDS, Part.TRANSACTIONS, Part.UPDATES)
            .forbids(
                    AppliedCommand.class,
                    step -> step.decides()
                            && step.decision().equals(Transactions.COMMIT)
                            && !step.attempt().missingVotes().isEmpty(),
                    step -> "committed transaction %s without a yes from shard %d"
                            .formatted(step.id(), step.attempt().missingVotes().getFirst()));

    private static final StepRule ONE_DECISION = new StepRule(
                    "9c",
                    "one decision",
                    "The first decision on a transaction is final, and every other shard follows it. So a shard that"
                            + " voted yes cannot abort on its own.")
            .keptBy("coordinate", "recoverStalledTransactions")
            .assumes(Part.SHARDS, Part.TRANSACTIONS)
            .forbids(
                    AppliedCommand.class,
                    step -> step.decides()
                            && step.attempt().isDecided()
                            && !step.attempt().decision().equals(step.decision()),
                    step -> "decided %s for transaction %s in shard %d, after shard %d had decided %s"
                            .formatted(
                                    step.decision(),
                                    step.id(),
                                    step.shard(),
                                    step.attempt().decidedBy(),
                                    step.attempt().decision()));

    private static final StepRule NO_LOCKS_AFTERWARDS = new StepRule(
                    "9c", "unlocking", "A transaction that a shard has decided locks nothing there.")
            .assumes(Part.SHARDS, Part.TRANSACTIONS, Part.COMMANDS, Part.UPDATES)
            .forbids(
                    AppliedCommand.class,
                    step -> step.after().isLockedBy(step.id())
                            && !step.decision().isEmpty(),
                    step -> "holds locks for transaction %s in shard %d, where the decision is %s"
                            .formatted(step.id(), step.shard(), step.decision()));

    private static final StepRule WRITES_AT_COMMIT = new StepRule(
                    "9c",
                    "applied writes",
                    "A shard applies a transaction's writes once, when it commits the transaction.")
            .assumes(Part.SHARDS, Part.TRANSACTIONS, Part.UPDATES)
            .forbids(
                    AppliedCommand.class,
                    step -> step.isPartOfCommit() && !step.attempt().isWrittenTo(step.after(), expectedCopies(step)),
                    step -> (expectedCopies(step) == 0
                                    ? "applied writes of transaction %s to shard %d, although it is not committed"
                                    : "committed transaction %s, but shard %d does not have each of its writes once")
                            .formatted(step.id(), step.shard()));

    private static final StepRule TRUE_REPLY = new StepRule(
                    "9c",
                    "confirmed transaction",
                    "A client gets `txn_ok` only after one decision has committed its whole transaction, and no"
                            + " definite error after that.")
            .keptBy("coordinate")
            .assumes(Part.SHARDS, Part.TRANSACTIONS, Part.COMMANDS, Part.UPDATES)
            .forbids(
                    Step.TransactionAnswered.class,
                    step -> step.isSuccess() != step.isCommitted(),
                    step -> (step.isSuccess()
                                    ? "confirmed %s, which no decision has committed"
                                    : "refused %s, which is committed")
                            .formatted(step.steps()));

    static final List<StepRule> ALL =
            List.of(LOCKS, UNANIMOUS, ONE_DECISION, NO_LOCKS_AFTERWARDS, WRITES_AT_COMMIT, TRUE_REPLY);

    private CommitRules() {}

    private static int expectedCopies(AppliedCommand step) {
        String decision = step.decision().isEmpty() ? step.attempt().decision() : step.decision();
        return decision.equals(Transactions.COMMIT) && !step.after().isLockedBy(step.id()) ? 1 : 0;
    }
}
