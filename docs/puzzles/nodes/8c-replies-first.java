//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8c.java
//MAIN EarlyVoterNode

/** Saves its vote, but replies without waiting for the disk. A crash in between can lose a vote that was counted. */
final class EarlyVoterNode extends DurableNode {
    @Override
    void receiveVoteRequest(RequestVote request, String candidate) {
        observeTerm(request.term());
        boolean isVoteFree = votedFor == null || votedFor.equals(candidate);
        if (request.term() == currentTerm && isVoteFree && isUpToDate(request)) {
            setTermAndVote(currentTerm, candidate);
            resetElectionTimer();
            send(candidate, new RequestVoteReply(currentTerm, true));
            persist();
        } else {
            send(candidate, new RequestVoteReply(currentTerm, false));
        }
    }

    @Override
    void main() {
        serve();
    }
}
