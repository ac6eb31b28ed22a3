package site;

import java.util.List;
import java.util.stream.Stream;
import sim.fault.Fault;

/** Says in plain words which faults break a design. */
final class FaultWords {
    private FaultWords() {}

    static String whatBreaks(Score score) {
        if (!score.isCorrect()) {
            return "needs no added fault";
        }
        List<String> phrases = Stream.of(Fault.values())
                .filter(fault -> score.failedUnder().contains(fault.word()))
                .map(FaultWords::phrase)
                .toList();
        return phrases.isEmpty() ? "nothing that was tried" : String.join("; ", phrases);
    }

    private static String phrase(Fault fault) {
        return switch (fault) {
            case PARTITION -> "the network splits";
            case ONE_WAY -> "a node cannot send, or cannot receive";
            case LINK -> "a link breaks";
            case LOSS -> "a message is lost";
            case DUPLICATION -> "a message arrives twice";
            case REORDERING -> "messages arrive out of order";
            case SERVICE_TIMEOUT -> "a store's reply is lost";
            case SPIKE -> "the network is slow";
            case SLOW -> "a node is slow";
            case PAUSE -> "a node pauses";
            case CRASH -> "a node crashes";
            case CLOCK -> "a clock jumps";
            case POWER_LOSS -> "all nodes crash";
            case CONTENTION -> "requests come in bursts";
        };
    }
}
