///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/TextIdNode.java
//MAIN UniqueIdsNode

// run: 2 --faults crash --rate 20 --time-limit 200 --nemesis-interval 1
// caught for: duplicated
// seeds: 20

/** Each incarnation draws one of only 100 numbers, so a node that restarts often enough draws one twice. */
final class UniqueIdsNode extends TextIdNode {
    private int incarnation;
    private long counter;

    UniqueIdsNode() {
        whenInitialised(() -> incarnation = random().nextInt(100));
        on(Generate.class, _ -> {
            counter++;
            return new GenerateOk(id() + "-" + incarnation + "-" + counter);
        });
    }
}
