// JBang cannot expand a wildcard over HTTP, so each package-info.java of the broker names the files of its folder.
//SOURCES Broker.java Logging.java Options.java
//SOURCES api/package-info.java core/package-info.java http/package-info.java kafka/package-info.java
//SOURCES membership/package-info.java metadata/package-info.java raft/package-info.java storage/package-info.java
//SOURCES testhook/package-info.java

/** The broker of stage 7. Internal: any release may change it. */
package broker;
