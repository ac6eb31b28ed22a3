package bench.steps;

import bench.source.Starter;
import java.util.List;

/** Persistent state and snapshots: figures 2 and 13 of the Raft paper. */
final class DiskRules {
    private static final StepRule VOTE_SAVED = new StepRule(
                    "8c",
                    "saved vote",
                    "A node's term and vote are on its disk before it asks for votes or grants one.")
            .keptBy("setTermAndVote", "persist", "rewriteFile")
            .assumes(Part.VOTE_MESSAGES, Part.FILE)
            .forbids(
                    Step.Voted.class,
                    step -> step.isForItself() && !disk(step.node()).ballot().keeps(step.ballot()),
                    step ->
                            "asked for votes in term %d before that term and its own vote were on the disk, which has %s"
                                    .formatted(
                                            step.ballot().term(),
                                            disk(step.node()).ballot()))
            .forbids(
                    Step.Voted.class,
                    step -> !disk(step.node()).ballot().keeps(step.ballot()),
                    step -> "sent %s its vote in term %d, but its disk has %s"
                            .formatted(
                                    step.ballot().candidate(),
                                    step.ballot().term(),
                                    disk(step.node()).ballot()));

    private static final StepRule ENTRIES_SAVED = new StepRule(
                    "8c",
                    "saved entries",
                    "The term and the entries are on a follower's disk before it acknowledges them.")
            .keptBy("putEntry", "persist", "rewriteFile")
            .assumes(Part.ROLE, Part.LOG, Part.COMMIT_INDEX, Part.ACKNOWLEDGEMENTS, Part.FILE)
            .forbids(
                    Step.Acknowledged.class,
                    step -> step.isPromise() && disk(step.node()).ballot().term() < step.term(),
                    step -> "acknowledged entries in term %d, but its disk has %s"
                            .formatted(step.term(), disk(step.node()).ballot()))
            .forbids(
                    Step.Acknowledged.class,
                    step -> step.isPromise()
                            && step.isOfCurrentTerm()
                            && step.index() > step.node().savedIndex(),
                    step -> "acknowledged entry %d, but the log on its disk %s"
                            .formatted(step.index(), disk(step.node()).describeAt(step.index())));

    private static final StepRule OWN_COPY_SAVED = new StepRule(
                    "8c", "own copy", "A leader counts its own copy of an entry only once it is on its disk.")
            .keptBy("putEntry", "persist", "rewriteFile")
            .assumes(Part.ROLE, Part.LOG, Part.COMMIT_INDEX, Part.ACKNOWLEDGEMENTS, Part.FILE, Part.CONFIGURATIONS)
            .allowsOwnMessagesBeside(Part.LOG, Part.ACKNOWLEDGEMENTS, Part.CONFIGURATIONS)
            .forbids(
                    Step.LeaderCommitted.class,
                    step -> step.index() > step.indexOnMajority(step.node().savedIndex()),
                    step -> "needed its own copy to commit entry %d, but the log on its disk %s"
                            .formatted(step.index(), disk(step.node()).describeAt(step.index())));

    private static final StepRule RECOVERY = new StepRule(
                    "8c",
                    "recovery",
                    "A restarted node has the term, the vote and the entries that it promised, each entry at its old"
                            + " index.")
            .keptBy("wal.onRecovery")
            .watches(Part.VOTE_MESSAGES, Part.ACKNOWLEDGEMENTS)
            .forbids(
                    Step.Reloaded.class,
                    step -> step.node()
                            .group()
                            .original(step.entry().position())
                            .filter(original ->
                                    original.command().equals(step.entry().command()))
                            .isEmpty(),
                    step -> "recovered an entry of term %d at index %d, where it never was"
                            .formatted(
                                    step.entry().position().term(),
                                    step.entry().position().index()),
                    Part.LOG)
            .forbids(
                    Step.Recovered.class,
                    step -> !step.node().isPromiseKeptBy(step.node().ballot()),
                    step -> "recovered %s, but had promised %s"
                            .formatted(
                                    step.node().ballot(), step.node().promises().ballot()),
                    Part.ROLE,
                    Part.VOTE)
            .forbids(
                    Step.Recovered.class,
                    step -> !step.node().log().has(step.node().promises().entry()),
                    step -> "restarted without %s, which it had acknowledged"
                            .formatted(step.node().promises().entry()),
                    Part.ROLE,
                    Part.LOG,
                    Part.COMMIT_INDEX);

    private static final StepRule REWRITE = new StepRule(
                    "8d",
                    "rewritten file",
                    "A rewritten file still has the term, the vote and the entries that the node promised, or a"
                            + " snapshot that covers those entries.")
            .assumes(Part.ROLE, Part.FILE)
            .watches(Part.VOTE_MESSAGES, Part.ACKNOWLEDGEMENTS)
            .forbids(
                    Step.FileReplaced.class,
                    step -> !step.node().isPromiseKeptBy(step.contents().ballot()),
                    step -> "wrote a file that has %s, but had promised %s"
                            .formatted(
                                    step.contents().ballot(),
                                    step.node().promises().ballot()))
            .forbids(
                    Step.FileReplaced.class,
                    step -> !step.contents().has(step.node().promises().entry()),
                    step -> "wrote a file from which it cannot recover %s, which it had acknowledged"
                            .formatted(step.node().promises().entry()),
                    Part.LOG,
                    Part.COMMIT_INDEX);

    private static final StepRule FORWARD_ONLY = new StepRule(
                    "8d", "old snapshots", "A node ignores a snapshot that is older than its own.")
            .keptBy("receiveSnapshot")
            .assumes(Part.LOG, Part.SNAPSHOT, Part.SNAPSHOT_MESSAGES)
            .forbids(
                    Step.SnapshotSettled.class,
                    step -> step.isFromLeader()
                            && step.index() < step.node().log().base().index(),
                    step -> "installed a snapshot up to index %d, after discarding its log up to %d"
                            .formatted(step.index(), step.node().log().base().index()));

    private static final StepRule WHOLE_SNAPSHOT = new StepRule(
                    "8d",
                    "whole snapshot",
                    "A node discards only entries that its snapshot covers, and goes on from the snapshot's index and"
                            + " sessions.")
            .keptBy("takeSnapshot", "restore")
            .assumes(Part.LOG, Part.SNAPSHOT)
            .forbids(
                    Step.SnapshotSettled.class,
                    step -> step.node().log().base().index() > step.index(),
                    step -> "discarded its log up to index %d, but its snapshot ends at %d"
                            .formatted(step.node().log().base().index(), step.index()))
            .forbids(
                    Step.SnapshotSettled.class,
                    step -> Math.min(
                                    step.node().lastApplied(), step.node().log().lastIndex())
                            < step.index(),
                    step -> "has a snapshot up to index %d, but lastApplied is %d and its log ends at %d"
                            .formatted(
                                    step.index(),
                                    step.node().lastApplied(),
                                    step.node().log().lastIndex()),
                    Part.LAST_APPLIED)
            .forbids(
                    Step.SnapshotSettled.class,
                    step -> step.node().lastApplied() == step.index()
                            && !step.snapshot()
                                    .map(Starter.SESSIONS)
                                    .equals(step.node()
                                            .fields()
                                            .get(Starter.SESSIONS)
                                            .map(Starter.LATEST_BY_SESSION)),
                    step -> "has other sessions than its snapshot of the same index, %d".formatted(step.index()),
                    Part.LAST_APPLIED,
                    Part.SNAPSHOT_SESSIONS);

    static final List<StepRule> ALL =
            List.of(VOTE_SAVED, ENTRIES_SAVED, OWN_COPY_SAVED, RECOVERY, REWRITE, FORWARD_ONLY, WHOLE_SNAPSHOT);

    private DiskRules() {}

    private static SavedState disk(Replica node) {
        return node.promises().disk();
    }
}
