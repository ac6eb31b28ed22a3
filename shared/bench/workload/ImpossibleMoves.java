package bench.workload;

import java.util.List;
import node.RpcError;

/** Asks to move a shard that does not exist, and to move this shard to groups that do not. It must stay in service. */
public record ImpossibleMoves(int shard) implements AdminAction {
    @Override
    public AdminAction perform(Administrator admin, String server) {
        int groups = Shards.groups(admin.nodes()).size();
        for (MoveShard move :
                List.of(new MoveShard(Shards.COUNT, 0), new MoveShard(shard, -1), new MoveShard(shard, groups))) {
            try {
                admin.request(server, move);
            } catch (RpcError _) {
                // Any error will do.
            }
        }
        return this;
    }
}
