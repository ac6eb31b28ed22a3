//SOURCES GalleryNode.java
//SOURCES ../messages/BroadcastMessages.java

/** Ignores the topology. A subclass handles broadcasts and reads. */
abstract class BaseBroadcastNode extends GalleryNode implements BroadcastMessages {
    BaseBroadcastNode() {
        on(Topology.class, _ -> new TopologyOk());
    }
}
