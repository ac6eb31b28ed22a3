///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../5b.java
//MAIN SingleOwnerNode

// idea: One node owns every key
// source: 5b.java without sharding
// passes: 5b

/** The first node stores every log and takes part in every operation, so more nodes add no capacity. */
final class SingleOwnerNode extends LogNode {
    // tag::step[]
    @Override
    String ownerOf(String key) {
        return nodes().getFirst();
    }
    // end::step[]

    @Override
    void main() {
        serve();
    }
}
