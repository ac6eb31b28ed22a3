package workshop.play;

import bench.check.Replay;
import bench.checker.linearizable.KvAction;
import bench.history.Op;
import bench.run.Script;
import bench.run.Trial;
import bench.workload.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import node.RpcError;

/**
 * Reads back the registers of stage 8, whose workload has no final reads. They are ordinary operations of the script, so
 * a saved test lists them.
 */
final class FinalReads {
    /** The nodes get this long to restart and to elect a leader. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(10);

    private FinalReads() {}

    /** Returns a longer trial in which each node is asked for each written key, or nothing if there is no such key. */
    static Optional<Trial> addedTo(Trial trial) {
        List<Object> keys = writtenKeys(trial);
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        Options options = trial.options();
        Duration start = options.timeLimit().plus(QUIET_PERIOD);
        var cues = new ArrayList<>(trial.script().orElseThrow().cues());
        for (Object key : keys) {
            for (int thread = 0; thread < options.nodeCount(); thread++) {
                cues.add(new Script.Cue(start.toNanos(), thread, new KvAction.Read(new KvAction.Keyed<>(key, null))));
            }
        }
        return Optional.of(trial.with(new Script(cues, Optional.empty(), true))
                .with(options.scaledTo(options.nodeCount(), options.concurrency(), options.rate(), start)));
    }

    /** Returns a key for which no node served a final read, in a run of a trial from {@link #addedTo}. */
    static Optional<Object> unanswered(Replay replay) {
        long startNanos =
                replay.run().setUpNanos() + replay.trial().options().timeLimit().toNanos();
        List<Object> served = replay.outcome().history().ops().stream()
                .filter(op -> op.timeNanos() >= startNanos && op.action() instanceof KvAction.Read)
                .filter(op -> op.type() == Op.Type.OK || op.isError(RpcError.KEY_DOES_NOT_EXIST))
                .map(op -> ((KvAction) op.action()).key())
                .toList();
        return writtenKeys(replay.trial()).stream()
                .filter(key -> !served.contains(key))
                .findFirst();
    }

    private static List<Object> writtenKeys(Trial trial) {
        return trial.script().orElseThrow().cues().stream()
                .map(Script.Cue::action)
                .filter(action -> action instanceof KvAction.Write || action instanceof KvAction.Cas)
                .map(action -> ((KvAction) action).key())
                .distinct()
                .toList();
    }
}
