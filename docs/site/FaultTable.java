package site;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import sim.fault.Fault;

/**
 * Says in plain words which faults break the designs in a chapter's tables. It leaves out a design that is wrong even
 * without a fault.
 */
record FaultTable(Path root, StageScores compared) {
    private static final String TABLE = """
        .Of these %d designs, %d survived every xref:../docs/networks-and-faults.adoc[fault] that was tried.
        [caption="",cols="<1,<1",options="header"]
        |===
        |design |what breaks it
        %s|===
        """;

    String adoc() throws IOException {
        List<Score> scores = compared.scores().stream().filter(Score::isCorrect).toList();
        var rows = new StringBuilder();
        for (Score score : scores) {
            DesignFile file = DesignFile.of(root, compared.stage(), score.name());
            String label = score.isAnswer() ? "*This chapter's solution*" : file.idea();
            rows.append("|%s |%s\n".formatted(file.linkFrom(Path.of("challenges"), label), faults(score)));
        }
        long unbroken =
                scores.stream().filter(score -> score.failedUnder().isEmpty()).count();
        return Columns.aligned(TABLE.formatted(scores.size(), unbroken, rows));
    }

    private static String faults(Score score) {
        return score.failedUnder().isEmpty() ? whatBreaks(score) : "_" + whatBreaks(score) + "_";
    }

    static String whatBreaks(Score score) {
        if (!score.isCorrect()) {
            return "needs no added fault";
        }
        List<String> phrases = Stream.of(Fault.values())
                .filter(fault -> score.failedUnder().contains(fault.word()))
                .map(FaultTable::phrase)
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
