//SOURCES CheckpointedStateMachine.java Deadline.java DurableStateMachine.java Group.java LeadershipCheck.java
//SOURCES LogSender.java PatchedGrpc.java PeerRequests.java RaftNode.java RatisSettings.java SerialExecutor.java

/** Replication with Apache Ratis. Internal: any release may change it. */
package broker.raft;
