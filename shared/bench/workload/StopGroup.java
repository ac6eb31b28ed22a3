package bench.workload;

import java.util.List;

/** Stops a majority of a group's nodes for good. Their clients go to a node of the next group. */
public record StopGroup(int group) implements AdminAction {
    @Override
    public AdminAction perform(Administrator admin, String server) {
        List<List<String>> groups = Shards.groups(admin.nodes());
        List<String> members = groups.get(group);
        String refuge = groups.get((group + 1) % groups.size()).getFirst();
        members.subList(0, members.size() / 2 + 1).forEach(admin::retire);
        members.forEach(member -> admin.moveClients(member, refuge));
        admin.label(members.contains(server) ? refuge : server, Administrator.EXCUSED, "group " + group + " is down");
        return this;
    }
}
