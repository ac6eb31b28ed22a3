//JAVA 25+
//SOURCES ../../../../shared/kv/*.java

import node.Node;

/** The root of the base classes. It names the Java version and the kv sources, and gives nodes fixed roles. */
abstract class GalleryNode extends Node {
    String leader() {
        return nodes().getFirst();
    }

    boolean isLeader() {
        return id().equals(leader());
    }

    String ownerOf(String key) {
        return nodes().get(Math.floorMod(key.hashCode(), nodes().size()));
    }

    void main() {
        serve();
    }
}
