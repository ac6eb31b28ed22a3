//SOURCES LargeStateNode.java

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import node.Condition;
import node.Disk;
import node.FatalError;
import node.Notice;
import node.RpcError;

/** Guards Raft against two slips of an operator: removing the wrong member, and restoring an old copy of a disk. */
abstract class GuardedNode extends LargeStateNode {
    /** If this file exists, the node has forgotten a promise. It holds the message that says so. */
    private static final String LOSS_FILE = "lost-disk.v1";

    /** The receiver has acknowledged the log up to {@code matchIndex} in this term. */
    record AcknowledgedLog(long term, long matchIndex) implements Notice {}

    private final Disk disk = new Disk(this);
    private final Condition probeEnded = new Condition(this);

    GuardedNode(StateMachine stateMachine, Timeouts timeouts) {
        super(stateMachine, timeouts);
        on(AcknowledgedLog.class, this::requireAcknowledgedLog);
        whenInitialised(() -> {
            if (disk.size(LOSS_FILE) > 0) {
                throw new FatalError(new String(disk.read(LOSS_FILE), UTF_8));
            }
        });
    }

    /** A refusal of entries that the follower has acknowledged may only be late. The follower can tell. */
    @Override
    void receiveReply(AppendEntriesReply reply, String peer) {
        super.receiveReply(reply, peer);
        boolean isRefusal = role == Role.LEADER && reply.term() == currentTerm && !reply.success();
        if (isRefusal && followers.containsKey(peer) && reply.conflictIndex() <= followers.get(peer).matchIndex) {
            send(peer, new AcknowledgedLog(currentTerm, followers.get(peer).matchIndex));
        }
    }

    /** Only the leader of a later term can have shortened this node's log. */
    private void requireAcknowledgedLog(AcknowledgedLog notice) {
        if (notice.term() >= currentTerm && log.lastIndex() < notice.matchIndex()) {
            String message = id() + " has lost entries: it acknowledged the log up to index " + notice.matchIndex()
                    + ", but has it only up to " + log.lastIndex() + ". Its disk may be an old copy, from a backup."
                    + " Replace its whole folder, including " + LOSS_FILE + ", with the current one, or replace the"
                    + " node as docs/real-network.adoc#replace describes";
            disk.replace(LOSS_FILE, message.getBytes(UTF_8)); // After a restart, the node must not vote either.
            disk.sync();
            throw new FatalError(message);
        }
    }

    @Override
    AddMemberOk addMember(AddMember request) {
        if (role == Role.LEADER && latest().isNew(request.node())) {
            // The new node counts as reachable, because stage 8e adds it only once it has caught up.
            requireMajority(latest().with(request.node()).members(), List.of(id(), request.node()));
        }
        return super.addMember(request);
    }

    @Override
    RemoveMemberOk removeMember(RemoveMember request) {
        if (role == Role.LEADER) {
            requireMajority(latest().without(request.node()).members(), List.of(id()));
        }
        return super.removeMember(request);
    }

    /** A change counts at once, so without a majority of the next members it could be neither committed nor undone. */
    private void requireMajority(List<String> nextMembers, List<String> reachable) {
        var missing = new ArrayList<>(nextMembers);
        missing.removeAll(reachable);
        for (String member : List.copyOf(missing)) {
            go(() -> probe(member, missing));
        }
        if (!probeEnded.await(() -> 2 * missing.size() < nextMembers.size(), timeouts.attempt())) {
            throw new RpcError(
                    RpcError.PRECONDITION_FAILED,
                    "the members would be " + nextMembers + ", but no majority of them is reachable: " + missing
                            + " did not reply. Start those nodes, or remove them first");
        }
    }

    private void probe(String member, List<String> missing) {
        try {
            rpc(member, new Status(), timeouts.attempt());
            missing.remove(member);
            probeEnded.signalAll();
        } catch (RpcError _) {
            // The member stays missing.
        }
    }
}
