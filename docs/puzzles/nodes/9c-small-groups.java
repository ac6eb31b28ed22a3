//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/9c.java
//MAIN SmallGroupsNode

import java.util.List;

/** The solution of stage 9c with one node per group, so that a picture shows only the messages between groups. */
class SmallGroupsNode extends TwoPhaseCommitNode {
    @Override
    int groupCount() {
        return nodes().size();
    }

    @Override
    int group() {
        return nodes().indexOf(id());
    }

    @Override
    List<String> membersOf(int group) {
        return List.of(nodes().get(group));
    }

    @Override
    void main() {
        serve();
    }
}
