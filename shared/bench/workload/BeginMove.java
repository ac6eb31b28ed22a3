package bench.workload;

import java.time.Duration;

/** Asks for a move without waiting for the reply, so that it is just ahead of the client's next request. */
public record BeginMove(int shard, int group) implements AdminAction {
    private static final Duration HEAD_START = Duration.ofMillis(1);

    @Override
    public AdminAction perform(Administrator admin, String server) {
        admin.send(server, new MoveShard(shard, group));
        admin.sleep(HEAD_START);
        return this;
    }
}
