package network;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Counts the peers that have recorded a new disk, until they show that no earlier disk has served under its name.
 *
 * <p>An original node needs a majority of its peers, because any two such majorities overlap. A replacement needs a
 * majority of Raft's members, which must all report the same list of members, without the replacement. Had Raft ever
 * committed a later list, one of them would report that. So the name has never been a member.
 */
final class Witnesses {
    private final String name;
    private final int peerCount;

    /** By their original names. */
    private final Set<String> unawarePeers;

    private final Map<String, List<String>> membersByWitness = new HashMap<>();
    private Collection<String> awaited;

    Witnesses(String name, List<String> peers) {
        this.name = name;
        peerCount = peers.size();
        unawarePeers = new TreeSet<>(peers);
        awaited = unawarePeers;
    }

    /** Returns whether there are enough now. Without a list of members, a replacement counts as an original node. */
    boolean add(String witness, Optional<List<String>> reportedMembers) {
        unawarePeers.remove(ProcessNames.original(witness));
        if (reportedMembers.isEmpty()) {
            return 2 * unawarePeers.size() < peerCount;
        }
        List<String> members = reportedMembers.get();
        membersByWitness.put(witness, members);
        awaited = members.stream()
                .filter(member -> !members.equals(membersByWitness.get(member)))
                .toList();
        return !members.contains(name) && 2 * awaited.size() < members.size();
    }

    boolean knowNameAsMember() {
        return membersByWitness.values().stream().anyMatch(members -> members.contains(name));
    }

    Collection<String> awaited() {
        return awaited;
    }
}
