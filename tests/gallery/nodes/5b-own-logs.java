///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200
// caught for: inconsistent-offsets
// seeds: 5
// look-alike: tests/gallery/nodes/5b-one-owner.java

/** 5a's answer, on two nodes. Each gives the same offsets to messages of its own. */
final class LogNode extends OwnLogsNode {}
