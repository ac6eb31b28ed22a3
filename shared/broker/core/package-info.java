//SOURCES Appender.java BackgroundLoop.java Bootstrap.java Cluster.java Export.java Housekeeping.java Lifecycle.java
//SOURCES MetadataStateMachine.java PartitionStateMachine.java RaftBroker.java Reconciler.java ReplicatedGroups.java
//SOURCES Require.java Topics.java

/** Topics and partitions. Internal: any release may change it. */
package broker.core;
