///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8a.java
//SOURCES ../raft/PreVotes.java
//MAIN PreVoteNode

// idea: Pre-vote: ask before starting a new term
// source: section 9.6 of Ongaro's dissertation
// passes: 8a

import java.time.*;
import java.util.*;
import node.*;

/**
 * Before it starts an election, a node asks whether a majority has lost its leader too. A node that is cut off
 * therefore keeps its term, and does not depose a healthy leader when it comes back.
 */
final class PreVoteNode extends ElectionNode {
    private final PreVotes preVotes = new PreVotes(this, super::startElection);

    PreVoteNode() {
        on(PreVotes.PreVote.class, preVotes::receiveRequest);
        on(PreVotes.PreVoteReply.class, preVotes::receiveReply);
    }

    @Override
    void startElection() {
        preVotes.ask();
    }

    @Override
    void follow(String sender) {
        super.follow(sender);
        preVotes.heardFromLeader();
    }

    @Override
    void main() {
        serve();
    }
}
