package bench.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import node.Request;
import node.RpcError;

/** The steps by which an administrator replaces a member. {@code via} is the member that gets the request. */
public sealed interface MemberAction extends AdminAction {
    /** Starts a node and asks to add it. It then takes over the clients of the nodes that it replaces. */
    record AddMember(String node, String via) implements MemberAction {
        @Override
        public AdminAction perform(Administrator admin, String server) {
            admin.add(node);
            admin.request(via, new Messages.AddMember(node));
            Roster.predecessors(node).forEach(replaced -> admin.moveClients(replaced, node));
            return this;
        }
    }

    /**
     * Asks to remove a node, and retires it a while after that has succeeded. In that time, a late copy of the request
     * that added the node arrives.
     */
    record RemoveMember(String node, String via, int lingerMillis) implements MemberAction {
        @Override
        public AdminAction perform(Administrator admin, String server) {
            admin.label(node, Administrator.LEAVING, "yes");
            admin.request(via, new Messages.RemoveMember(node));
            if (lingerMillis > 0 && !Roster.predecessors(node).isEmpty()) {
                admin.send(via, new Messages.AddMember(node));
            }
            admin.sleep(Duration.ofMillis(lingerMillis));
            admin.retire(node);
            return this;
        }
    }

    /** A member loses its files, and with them its identity. It can only return under a new id. */
    record LoseDisk(String node) implements MemberAction {
        @Override
        public AdminAction perform(Administrator admin, String server) {
            admin.retire(node);
            admin.wipe(node);
            return this;
        }
    }

    /** Asks to add a node that is not running, and records whether the cluster agreed. */
    record AddStoppedNode(String node, String via, boolean accepted) implements MemberAction {
        @Override
        public AdminAction perform(Administrator admin, String server) {
            admin.add(node);
            admin.retire(node);
            try {
                admin.request(via, new Messages.AddMember(node));
                return new AddStoppedNode(node, via, true);
            } catch (RpcError _) {
                return new AddStoppedNode(node, via, false);
            }
        }
    }

    /** Finds out whether the members store a value that has just been written as text, so that the judge can see it. */
    record InspectMembers(List<String> nodes, long value, boolean readable) implements MemberAction {
        @Override
        public AdminAction perform(Administrator admin, String server) {
            return new InspectMembers(nodes, value, nodes.stream().allMatch(node -> hasInFiles(admin, node, value)));
        }
    }

    /**
     * Looks for that value in the files of a node that has just been added. A snapshot may be encoded differently, so
     * only a value that is missing now and appears later proves anything.
     */
    record InspectNewMember(String node, long value, boolean arrivedLate) implements MemberAction {
        private static final Duration TIME_TO_ARRIVE = Duration.ofSeconds(1);

        @Override
        public AdminAction perform(Administrator admin, String server) {
            if (hasInFiles(admin, node, value)) {
                return this;
            }
            admin.sleep(TIME_TO_ARRIVE);
            return new InspectNewMember(node, value, hasInFiles(admin, node, value));
        }
    }

    private static boolean hasInFiles(Administrator admin, String node, long value) {
        return admin.files(node).values().stream()
                .anyMatch(bytes -> new String(bytes, UTF_8).contains(Long.toString(value)));
    }

    /** The administrative requests of stage 8e. */
    interface Messages {
        record AddMember(String node) implements Request<AddMemberOk> {}

        record AddMemberOk() {}

        record RemoveMember(String node) implements Request<RemoveMemberOk> {}

        record RemoveMemberOk() {}
    }
}
