///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../9a.java
//MAIN OneGroupNode

// idea: All nodes in one Raft group
// source: a first attempt at 9a.java
// passes: 9a

/** Every node stores every key, and every operation needs the one leader and a majority of the whole cluster. */
final class OneGroupNode extends ShardedNode {
    // tag::group[]
    @Override
    int groupCount() {
        return 1;
    }
    // end::group[]

    @Override
    void main() {
        serve();
    }
}
