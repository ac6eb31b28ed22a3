//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES 8b-one-entry.java
//MAIN ReplicaCountingNode

/** Commits any entry that a majority has, also one of an earlier term. */
final class ReplicaCountingNode extends OneEntryNode {
    @Override
    void advanceCommitIndex() {
        commitUpTo(indexOnMajority());
    }

    @Override
    void main() {
        serve();
    }
}
