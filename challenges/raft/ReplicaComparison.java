//SOURCES ServiceNode.java

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import node.FatalError;

/** Compares a replica's digests with those of the others, and stops it once no majority can agree with it. */
final class ReplicaComparison {
    private static final int MAX_KEPT_CHECKPOINTS = 200;

    private final ReplicationNode node;

    /** By the index of the checkpoint, and then by replica. */
    private final NavigableMap<Long, Map<String, ReplicaDigest>> digests = new TreeMap<>();

    private long confirmedIndex;
    private String lastLogged = "";

    ReplicaComparison(ReplicationNode node) {
        this.node = node;
    }

    /** Returns the latest checkpoint at which a majority had this replica's state. */
    long confirmedIndex() {
        return confirmedIndex;
    }

    /** Sends this replica's own digest to all members, including itself. */
    void publish(ReplicaDigest digest) {
        node.otherMembers().forEach(peer -> node.send(peer, digest));
        receive(digest, node.id());
    }

    void receive(ReplicaDigest digest, String sender) {
        Map<String, ReplicaDigest> byReplica = digests.computeIfAbsent(digest.index(), _ -> new TreeMap<>());
        byReplica.put(sender, digest);
        if (byReplica.containsKey(node.id())) {
            compare(byReplica.get(node.id()), byReplica);
        }
        if (digests.size() > MAX_KEPT_CHECKPOINTS) {
            digests.pollFirstEntry();
        }
    }

    private void compare(ReplicaDigest own, Map<String, ReplicaDigest> byReplica) {
        List<String> members = node.members();
        List<String> known = members.stream().filter(byReplica::containsKey).toList();
        var differing = new ArrayList<String>();
        String place = "";
        for (String member : known) {
            Optional<String> difference = own.differenceFrom(byReplica.get(member));
            if (difference.isPresent()) {
                differing.add(member);
                place = difference.get();
            }
        }
        String finding = node.id() + " differs from " + String.join(" and ", differing) + " in " + place;
        if (members.size() - differing.size() < node.majority()) {
            throw new FatalError(finding + ", after the same requests up to entry " + own.index() + ". Its code"
                    + " differs, or a handler depends on more than its request, the fields and now(). See"
                    + " docs/replicated-service.adoc#differ");
        }
        if (!differing.isEmpty() && !finding.equals(lastLogged)) {
            lastLogged = finding;
            node.log(finding);
        }
        if (own.state().isPresent() && known.size() - differing.size() >= node.majority()) {
            confirmedIndex = Math.max(confirmedIndex, own.index());
            node.applied.signalAll();
        }
    }
}
