///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8a.java
//MAIN StubbornNode

// run: 8a
// caught for: no leader
// seeds: 10

/** A leader ignores newer terms, so it never follows its successor. */
final class StubbornNode extends ElectionNode {
    @Override
    void observeTerm(long term) {
        if (role != Role.LEADER) {
            super.observeTerm(term);
        }
    }
}
