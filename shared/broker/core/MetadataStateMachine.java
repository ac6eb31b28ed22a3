package broker.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.metadata.ClusterMetadata;
import broker.metadata.Command;
import broker.metadata.Command.Outcome;
import broker.raft.CheckpointedStateMachine;
import broker.raft.Deadline;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** This broker's replica of the {@link ClusterMetadata}. */
final class MetadataStateMachine extends CheckpointedStateMachine<ClusterMetadata.State> {
    private static final int ENTRIES_PER_CHECKPOINT = 1000;
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(50);
    private static final JsonMapper JSON = new JsonMapper();

    private volatile ClusterMetadata metadata;
    private int entriesSinceCheckpoint;

    MetadataStateMachine(Listener listener) {
        super(ClusterMetadata.State.class, listener);
    }

    static byte[] encode(Command command) {
        return JSON.writeValueAsBytes(command);
    }

    static Command decode(ByteBuffer entry) {
        return JSON.readValue(UTF_8.decode(entry).toString(), Command.class);
    }

    @Override
    protected void restore(Path directory, Optional<ClusterMetadata.State> state) {
        metadata = new ClusterMetadata(state.orElse(ClusterMetadata.State.EMPTY));
        entriesSinceCheckpoint = 0;
    }

    /** Replies with the name of the outcome. */
    @Override
    protected byte[] apply(ByteBuffer entry) throws IOException {
        Command command = decode(entry);
        Outcome outcome = metadata.apply(command);
        entriesSinceCheckpoint++;
        if (entriesSinceCheckpoint >= ENTRIES_PER_CHECKPOINT) {
            writeCheckpoint(metadata.state());
            entriesSinceCheckpoint = 0;
        }
        if (outcome != Outcome.UNCHANGED && !(command instanceof Command.OfGroups)) {
            listener().changed();
        }
        return outcome.name().getBytes(UTF_8);
    }

    @Override
    protected List<Path> filesOf(ClusterMetadata.State state) {
        return List.of();
    }

    ClusterMetadata metadata() {
        return metadata;
    }

    /** Waits until this replica has applied the entry at {@code index}, and returns whether it has. */
    boolean awaitApplied(long index, Deadline deadline) {
        while (!hasApplied(index) && !deadline.hasPassed()) {
            group().requestCommitIndex();
            synchronized (this) {
                Deadline.after(REQUEST_INTERVAL).waitOn(this, () -> hasApplied(index));
            }
        }
        return hasApplied(index);
    }

    private boolean hasApplied(long index) {
        return getLastAppliedTermIndex().getIndex() >= index;
    }
}
