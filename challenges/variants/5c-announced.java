///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-one-sequence.java
//MAIN AnnouncingNode

// idea: One sequence, with announced claims
// source: 5c-one-sequence.java with one step added
// passes: 5c --time-limit 5

import node.Notice;

/** A node sends each claim that has won to its peers, which then need neither a read nor a refusal to learn of it. */
class AnnouncingNode extends SequenceNode {
    // tag::announce[]
    record Claimed(long slot, Claim claim) implements Notice {}

    AnnouncingNode() {
        on(Claimed.class, notice -> learn(notice.slot(), notice.claim()));
    }

    @Override
    long claimSlot(Claim claim) {
        long slot = super.claimSlot(claim);
        for (var peer : peers()) {
            send(peer, new Claimed(slot, claim));
        }
        return slot;
    }
    // end::announce[]

    @Override
    void main() {
        serve();
    }
}
