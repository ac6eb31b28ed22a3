///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8e.java
//MAIN SwitchingNode

// idea: Send the new list to every node, outside the log
// source: section 4.1 of Ongaro's dissertation, which shows why it is unsafe
// run: 8e --time-limit 10 --rate 20
// caught for: node failure
// told: entry applied at index|leader of term|Leader Completeness
// seeds: 10

import java.time.*;
import java.util.*;
import node.*;

/**
 * The node that gets a request switches to the new list, and keeps sending it to the others. They cannot all switch at
 * the same moment, so the old list and the new one can each have a majority.
 */
final class SwitchingNode extends MembershipNode {
    record NewList(long version, Configuration configuration) implements Notice {}

    private long version;

    SwitchingNode() {
        on(NewList.class, this::switchTo);
        every(ELECTION_TIMEOUT, this::announce);
    }

    @Override
    AddMemberOk addMember(AddMember request) {
        rpc(request.node(), new Status()); // Fails unless the new node is running.
        switchTo(new NewList(version + 1, committed.with(request.node())));
        return new AddMemberOk();
    }

    private void switchTo(NewList list) {
        if (list.version() > version) {
            version = list.version();
            committed = list.configuration();
            otherMembers().forEach(peer -> followers.putIfAbsent(peer, new Progress(log.lastIndex() + 1)));
            announce();
        }
    }

    @Override
    RemoveMemberOk removeMember(RemoveMember request) {
        switchTo(new NewList(version + 1, committed.without(request.node())));
        return new RemoveMemberOk();
    }

    private void announce() {
        if (version > 0) {
            otherMembers().forEach(peer -> send(peer, new NewList(version, committed)));
        }
    }

    /** The list belongs to no index of the log, and so to no snapshot. */
    @Override
    Configuration saveMembers() {
        return Configuration.initial(List.of());
    }

    @Override
    void restoreMembers(Configuration saved) {}

    @Override
    void main() {
        serve();
    }
}
