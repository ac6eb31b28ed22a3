package notebook;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import score.Change;
import score.Deltas;
import score.Figure;
import score.Markup;
import score.Row;

/** Says in sentences which version won, and what each change gained and cost. The table has the figures themselves. */
record Findings(StageResults results) {
    private static final Markup MARKUP = Markup.ASCIIDOC;

    String text() {
        List<Row> passing = results.rows().stream().filter(Row::passes).toList();
        var paragraphs = new ArrayList<>(List.of(winner()));
        for (int i = 1; i < passing.size(); i++) {
            paragraphs.add(comparison(passing.get(i - 1), passing.get(i)));
        }
        return Markup.join(paragraphs);
    }

    private String winner() {
        Row best = results.best();
        List<Row> rivals = results.rows().stream()
                .filter(row -> row != best && row.isRight())
                .toList();
        if (results.rows().size() == 1 || !best.isRight()) {
            return "";
        }
        if (rivals.isEmpty()) {
            return name(best) + " is the only version that passes without a warning.\n";
        }
        boolean beatsAll =
                rivals.stream().allMatch(rival -> Change.improves(Figure.SERVERS, rival.samples(), best.samples()));
        return beatsAll
                ? "Of my passing versions, " + name(best) + " sends the fewest server messages.\n"
                : "None of my versions is shown to send fewer server messages than all the others.\n";
    }

    private String comparison(Row before, Row after) {
        List<Change> changes = Change.between(before.samples(), after.samples());
        List<String> gains = phrases(changes, Change.Direction.BETTER);
        List<String> costs = phrases(changes, Change.Direction.WORSE);
        Deltas deltas = Deltas.between(before, after);
        // In these lists, the phrases about faults follow those about figures.
        List<String> faults = Stream.concat(
                        deltas.better().stream().skip(gains.size()),
                        deltas.worse().stream().skip(costs.size()))
                .toList();
        List<String> unknown = Stream.concat(deltas.unknown().stream(), deltas.unknownFaults().stream())
                .toList();
        String opening = "Compared with " + name(before) + ", " + name(after);
        return (gains.isEmpty()
                        ? opening + " shows no gain in these figures.\n"
                        : sentence(opening + " does better in ", gains))
                + sentence(gains.isEmpty() ? "It does worse in " : "It pays for that in ", costs)
                + sentence("Under added faults: ", faults)
                + sentence("The runs leave open any change in ", unknown);
    }

    private static List<String> phrases(List<Change> changes, Change.Direction direction) {
        return changes.stream()
                .filter(change -> change.direction() == direction)
                .map(change -> change.figure().labelWithoutUnit() + " (" + change.amount() + ")")
                .toList();
    }

    /** Returns nothing if there are no items. */
    private static String sentence(String opening, List<String> items) {
        if (items.isEmpty()) {
            return "";
        }
        String others = String.join(", ", items.subList(0, items.size() - 1));
        String list = (others.isEmpty() ? "" : others + " and ") + items.getLast();
        return opening + list.replace("+", "{plus}") + ".\n";
    }

    private String name(Row row) {
        String warning = row.isRight() ? "" : " (which has a warning)";
        return "**" + MARKUP.literal(row.name()) + "**" + results.caveat(row) + warning;
    }
}
