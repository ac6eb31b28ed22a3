///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/PrimaryStoreNode.java
//MAIN StoreNode

/** Correct: each request is forwarded to the leader once. */
final class StoreNode extends PrimaryStoreNode {}
