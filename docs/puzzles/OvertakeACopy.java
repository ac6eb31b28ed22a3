package puzzles;

import static puzzles.Logs.send;

/** Stage 5b: a message has its offset before every node has the message. */
final class OvertakeACopy extends Puzzle {
    OvertakeACopy() {
        super("5b", "Overtake a copy", 2);
        goal(Logs.GOAL, Logs.SKIPS);
        narrate(Logs::tellSkip);
        legend(Logs.LEGEND);

        situation("The log has the message 10. The consumer has one poll.");
        startWithOneMessage(this);
        firstAttempt("docs/puzzles/nodes/5b-copies.java")
                .code("SendOk append(", "on(Replicate.class", "List<Entry> page(")
                .hint("You need not deliver messages in order. Let the consumer poll while n0's log has a hole.")
                .explain("`page` returns all that n0 has, even beyond a hole that a slower copy will fill.");

        var twoProducers = new Setup(2);
        twoProducers.situation(
                "The log has the message 10. There are two producers now, and the consumer has one poll.");
        startWithOneMessage(twoProducers);
        twoProducers.client("Producer B", "n1", send(40));
        playRepairsIn(twoProducers);
        temptingRepair("Reply only when the peer has its copy", "docs/puzzles/nodes/5b-awaits-copies.java")
                .level("Two producers, one log")
                .code("SendOk append(", "on(Replicate.class", "List<Entry> page(")
                .change("SendOk append(")
                .hint("A producer now waits for its copy to arrive. Does anything else wait? The judge needs every"
                        + " reply.")
                .explain("`retry` holds up only its own request. Another producer's copy can still overtake, and `page`"
                        + " still reads beyond the hole.");
        solution("Claim a slot of lin-kv that holds the message", "challenges/5b.java")
                .code("long append(", "private boolean tryClaim(")
                .change("long append(", "private boolean tryClaim(")
                .explain("A counter hands out an offset first, and leaves a hole until the message follows. A claim"
                        + " takes the offset and stores the message in one step, so there is no copy to overtake.");
    }

    private static void startWithOneMessage(Setup setup) {
        Action subscribe = Logs.consumer(setup);
        Action produce = setup.client("Producer A", "n1", send(10), send(20), send(30));
        setup.prepare(subscribe, produce, new Action.DeliverAll());
        setup.show("logs", "hints");
        setup.hold("replicate");
    }
}
