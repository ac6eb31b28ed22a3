//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8e.java
//MAIN UncorrectedNode

/** Single-server changes as in the dissertation of 2014: a new leader may begin one at once. */
final class UncorrectedNode extends MembershipNode {
    @Override
    boolean hasCommittedInThisTerm() {
        return true;
    }

    @Override
    void main() {
        serve();
    }
}
