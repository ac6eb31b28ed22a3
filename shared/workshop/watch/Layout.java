package workshop.watch;

import static org.jline.utils.AttributedStyle.BOLD;
import static org.jline.utils.AttributedStyle.CYAN;
import static org.jline.utils.AttributedStyle.DEFAULT;
import static org.jline.utils.AttributedStyle.GREEN;
import static org.jline.utils.AttributedStyle.RED;
import static org.jline.utils.AttributedStyle.YELLOW;

import bench.support.Colour;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;
import text.Plural;
import workshop.judge.Step;

/** Arranges the header, the text in view, the judge's checklist and the keys on a terminal of a given size. */
final class Layout {
    private static final int HEADER_ROWS = 2;
    private static final int PROGRESS_BAR_COLUMNS = 20;
    private static final String GAP = "  ";

    /** JLine would send the thin line in the VT100 character set, which some terminals show as letters. */
    private static final String RULE = "━";

    private static final AttributedStyle SUCCESS = coloured(BOLD, GREEN);
    private static final AttributedStyle FAILURE = coloured(BOLD, RED);
    private static final AttributedStyle ATTENTION = coloured(BOLD, YELLOW);
    private static final AttributedStyle KEY = coloured(BOLD, CYAN);
    private static final AttributedStyle FAINT = DEFAULT.faint();

    private final int columns;
    private final int rows;
    private final Optional<String> question;

    /** @param question takes the place of the keys */
    Layout(int columns, int rows, Optional<String> question) {
        this.columns = columns;
        this.rows = rows;
        this.question = question;
    }

    /** Sizes {@code viewport} to the space between the header and the footer. */
    void fit(Viewport viewport) {
        int ruleAndChecklist = 2;
        viewport.resize(columns, rows - HEADER_ROWS - ruleAndChecklist - footer().size());
    }

    List<AttributedString> render(Screen.Header header, Viewport viewport, Checklist checklist) {
        fit(viewport);
        var screen = new ArrayList<AttributedString>();
        screen.add(title(header));
        screen.add(ruleWith(header.file(), DEFAULT));
        viewport.visibleRows().forEach(row -> screen.add(new AttributedString(row.text(), style(row.style()))));
        screen.add(ruleWith(scrollPosition(viewport), ATTENTION));
        screen.add(checklist(checklist, header.canKeep()));
        screen.addAll(footer());
        return screen.stream()
                .limit(rows)
                .map(row -> row.columnSubSequence(0, columns))
                .toList();
    }

    private AttributedString title(Screen.Header header) {
        String count = " " + header.passed() + "/" + header.total();
        int barColumns = Math.clamp(columns - header.title().length() - count.length() - 2, 0, PROGRESS_BAR_COLUMNS);
        int filled = barColumns * header.passed() / header.total();
        int padding = Math.max(1, columns - header.title().length() - barColumns - count.length());
        return new AttributedStringBuilder()
                .styled(BOLD, header.title())
                .append(" ".repeat(padding))
                .styled(SUCCESS, "█".repeat(filled))
                .styled(FAINT, "░".repeat(barColumns - filled))
                .append(count)
                .toAttributedString();
    }

    /** A label that is too long loses its beginning, because the end of a path says more. */
    private AttributedString ruleWith(String label, AttributedStyle style) {
        String text = Line.plain(label).text();
        int room = Math.max(1, columns - 6);
        if (text.length() > room) {
            text = "…" + text.substring(text.length() - room + 1);
        }
        return new AttributedStringBuilder()
                .styled(FAINT, RULE.repeat(2))
                .styled(style, text.isEmpty() ? "" : " " + text + " ")
                .styled(FAINT, RULE.repeat(columns))
                .toAttributedString();
    }

    private static String scrollPosition(Viewport viewport) {
        int below = viewport.rowsBelow();
        if (below > 0) {
            return "↓ " + Plural.count(below, "more line") + " (arrows, space)";
        }
        return viewport.rowsAbove() > 0 ? "↑ more above" : "";
    }

    /** If the row is too wide, it leaves out the earliest steps that have passed. */
    private AttributedString checklist(Checklist checklist, boolean canKeep) {
        List<Step> steps = List.of(Step.values());
        AttributedString row = checklist(steps, checklist, canKeep);
        while (row.columnLength() > columns && steps.getFirst() != checklist.current()) {
            steps = steps.subList(1, steps.size());
            row = checklist(steps, checklist, canKeep);
        }
        return row;
    }

    private static AttributedString checklist(List<Step> steps, Checklist checklist, boolean canKeep) {
        var row = new AttributedStringBuilder();
        for (Step step : steps) {
            if (step == checklist.current()) {
                row.append(currentStep(checklist)).append(GAP);
            } else if (checklist.begun().contains(step)) {
                row.styled(SUCCESS, "✓ ").append(step.label()).append(GAP);
            } else if (checklist.isAhead(step)) {
                row.styled(FAINT, "· " + step.label()).append(GAP);
            }
        }
        if (checklist.state() == Checklist.State.EXPLAINING) {
            row.styled(ATTENTION, "» explaining");
        } else if (checklist.state() == Checklist.State.PASSED && canKeep) {
            // The verdict offers this key too, but a long task can push the verdict out of view.
            row.styled(KEY, Action.KEEP.key()).append(" keep and compare");
        }
        return row.toAttributedString();
    }

    private static AttributedString currentStep(Checklist checklist) {
        String label = checklist.current().label();
        String count = checklist.runs() > 1 ? " " + checklist.runsDone() + "/" + checklist.runs() : "";
        return switch (checklist.state()) {
            case RUNNING -> new AttributedString("» " + label + count, ATTENTION);
            case PASSED ->
                new AttributedStringBuilder()
                        .styled(SUCCESS, "✓ ")
                        .append(label)
                        .toAttributedString();
            case EXPLAINING, FAILED -> new AttributedString("✗ " + label, FAILURE);
        };
    }

    private List<AttributedString> footer() {
        return question.map(this::questionRows).orElseGet(this::keyRows);
    }

    private List<AttributedString> questionRows(String text) {
        return Line.plain(text).rows(columns).stream()
                .map(Line::text)
                .map(row -> new AttributedString(row, ATTENTION))
                .toList();
    }

    /** Sets the keys closer together if that saves a row, as it does on 80 columns. */
    private List<AttributedString> keyRows() {
        List<AttributedString> spacious = keyRows(GAP);
        List<AttributedString> compact = keyRows(" ");
        return compact.size() < spacious.size() ? compact : spacious;
    }

    /** Leaves the last column free, because writing to the bottom right corner scrolls some terminals. */
    private List<AttributedString> keyRows(String gap) {
        var keyRows = new ArrayList<AttributedString>();
        var row = new AttributedStringBuilder();
        for (Action action : Action.inFooter()) {
            String word = " " + action.word();
            if (row.length() > 0 && row.length() + action.key().length() + word.length() >= columns) {
                keyRows.add(row.toAttributedString());
                row = new AttributedStringBuilder();
            }
            row.styled(KEY, action.key()).append(word).append(action == Action.QUIT ? "" : gap);
        }
        keyRows.add(row.toAttributedString());
        return keyRows;
    }

    private static AttributedStyle coloured(AttributedStyle style, int colour) {
        return Colour.isAllowed() ? style.foreground(colour) : style;
    }

    private static AttributedStyle style(Line.Style style) {
        return switch (style) {
            case PLAIN -> DEFAULT;
            case HEADING -> BOLD;
            case SUCCESS -> SUCCESS;
            case FAILURE -> FAILURE;
            case ASIDE, COMMAND -> coloured(DEFAULT, CYAN);
        };
    }
}
