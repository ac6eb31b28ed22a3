package bench.steps;

import bench.source.Starter;
import java.util.List;

/** Owners and moves: chapters 9a and 9b. */
final class ShardRules {
    private static final StepRule ONLY_THE_OWNER = new StepRule(
                    "9a", "ownership", "A group serves or changes a shard only while it owns that shard.")
            .keptBy("ownedShard", "callOwner")
            .assumes(Part.SHARDS, Part.MOVES, Part.UPDATES)
            .watches(Part.EXECUTIONS, Part.TRANSACTIONS)
            .forbids(
                    AppliedCommand.class,
                    step -> !step.before().isOwned()
                            && (step.servesClient() || (!step.isPartOfMove() && step.changesData())),
                    step -> "applied %s to shard %d, which it does not own".formatted(step.name(), step.shard()));

    private static final StepRule REPLICATED = new StepRule(
                    "9a",
                    "same shards",
                    "Only commands change a shard, so members that have applied the same entries have the same shards,"
                            + " also after a snapshot.")
            .keptBy("saveShards", "restoreShards")
            .assumes(Part.SHARDS)
            .watches(Part.SNAPSHOT_MESSAGES, Part.MOVES, Part.TRANSACTIONS)
            .forbids(
                    Step.ShardCompared.class,
                    step -> !step.own().equals(step.first()),
                    step -> "has shard %d %s, but the same entries left it %s"
                            .formatted(step.shard(), step.own(), step.first()));

    private static final StepRule OLD_MOVES = new StepRule(
                    "9b",
                    "old moves",
                    "A repeated command of a move, or a command of an earlier move, changes nothing.")
            .assumes(Part.SHARDS, Part.MOVES, Part.UPDATES)
            .forbids(
                    AppliedCommand.class,
                    step -> step.isPartOfMove()
                            && isOutdated(step)
                            && (step.changesData()
                                    || step.after().move() != step.before().move()
                                    || step.after().isOwned() != step.before().isOwned()),
                    step -> "let the %s of move %d change shard %d, which it had already %s in move %d"
                            .formatted(
                                    step.name(),
                                    step.move(),
                                    step.shard(),
                                    step.before().isOwned() ? "installed" : "frozen",
                                    step.before().move()));

    private static final StepRule FREEZE_FIRST = new StepRule(
                    "9b", "takeover", "A group takes a shard over only after the previous owner has frozen it.")
            .assumes(Part.SHARDS)
            .forbids(
                    AppliedCommand.class,
                    step -> step.takesOver() && step.ownership().owner().isPresent(),
                    step -> "took over shard %d while group %d was still serving it"
                            .formatted(step.shard(), step.ownership().owner().getAsInt()));

    private static final StepRule WHOLE_SHARD = new StepRule(
                    "9b", "whole shard", "The new owner installs all that was frozen, and not only the values.")
            .keptBy("install", "handOverIfFrozen")
            .assumes(Part.SHARDS, Part.UPDATES)
            .watches(Part.TRANSACTIONS)
            .forbids(
                    AppliedCommand.class,
                    step -> step.takesOver() && !lostInMove(step).isEmpty(),
                    step -> "installed shard %d with other %s than were frozen"
                            .formatted(step.shard(), String.join(" and ", lostInMove(step))));

    private static final StepRule INSTALL_FIRST = new StepRule(
                    "9b", "deletion", "A group deletes a shard only after the next owner has installed it.")
            .keptBy("handOverIfFrozen")
            .assumes(Part.SHARDS, Part.FROZEN_SHARDS, Part.MOVES, Part.UPDATES)
            .forbids(
                    AppliedCommand.class,
                    step -> step.type() == Starter.DELETE
                            && step.changesData()
                            && step.ownership().lastOwner() == step.group(),
                    step -> "deleted shard %d, which no other group had installed".formatted(step.shard()));

    private static final StepRule CONFIRM_SERVED = new StepRule(
                    "9b",
                    "confirmed move",
                    "A node confirms a move only if the target group has owned the shard since the request arrived.")
            .keptBy("move")
            .assumes(Part.SHARDS, Part.UPDATES)
            .forbids(
                    Step.MoveConfirmed.class,
                    step -> !step.wasServed(),
                    step -> "confirmed a move of shard %d to group %d, which did not own it during that request"
                            .formatted(step.shard(), step.group()));

    static final List<StepRule> ALL =
            List.of(ONLY_THE_OWNER, REPLICATED, OLD_MOVES, FREEZE_FIRST, WHOLE_SHARD, INSTALL_FIRST, CONFIRM_SERVED);

    private ShardRules() {}

    /** A Delete has the number of the Freeze before it. */
    private static boolean isOutdated(AppliedCommand step) {
        return step.type() == Starter.DELETE
                ? step.move() < step.before().move()
                : step.move() <= step.before().move();
    }

    private static List<String> lostInMove(AppliedCommand step) {
        return step.ownership().frozen().map(step.after()::differences).orElse(List.of());
    }
}
