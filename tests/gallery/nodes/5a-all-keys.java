///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 500 --concurrency 20 --max-writes-per-key 1 --key-count 20
// warned of: only-empty-polls
// seeds: 40
// look-alike: challenges/5a.java

/** Each key of a poll is in the answer, with an empty list where nothing was ever sent: right, and Maelstrom fails on it. */
final class LogNode extends OwnLogsNode {}
