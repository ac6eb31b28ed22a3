//SOURCES Assignment.java ClusterMetadata.java Command.java GroupTable.java Peer.java Placement.java

/** The cluster's replicated metadata. Internal: any release may change it. */
package broker.metadata;
