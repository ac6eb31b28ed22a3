///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES 5c-owners.java
//MAIN SingleOwnerNode

// idea: One node owns every key
// source: 5c-owners.java without sharding
// passes: 5c --time-limit 5

/** The first node stores every log and takes part in every operation, so more nodes add no capacity. */
final class SingleOwnerNode extends OwnerNode {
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
