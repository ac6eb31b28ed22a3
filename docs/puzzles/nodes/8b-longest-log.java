//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8b.java
//MAIN LongestLogNode

/** Votes for a log that is at least as long as its own. An old leader's log can be long with uncommitted entries. */
final class LongestLogNode extends ReplicationNode {
    @Override
    boolean isUpToDate(RequestVote request) {
        return request.lastLogIndex() >= log.lastIndex();
    }

    @Override
    void main() {
        serve();
    }
}
