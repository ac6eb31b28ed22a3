package broker.api;

import java.util.List;

/**
 * The members of one generation of a consumer group, as the next coordinator needs them.
 *
 * @param hasAssignments if false, subscriptions and assignments are empty, so the next coordinator must rebalance
 */
public record Roster(
        int generation, String protocolType, String assignor, boolean hasAssignments, List<Member> members) {
    /** The {@code client.id} of a member, and the address that it connects from. */
    public record Client(String id, String host) {}

    /** The instance id is null unless the consumer has a {@code group.instance.id}. */
    public record Member(
            String id,
            String instanceId,
            Client client,
            int sessionTimeoutMillis,
            int rebalanceTimeoutMillis,
            byte[] subscription,
            byte[] assignment) {}

    public static Roster empty(int generation) {
        return new Roster(generation, "", "", false, List.of());
    }
}
