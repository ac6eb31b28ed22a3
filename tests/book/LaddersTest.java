package book;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import site.Course;
import site.DesignFile;
import site.Ladder;

/** Each step of a chapter's ladders is its baseline with one small change. */
class LaddersTest {
    private static final Path ROOT = Path.of("");
    private static final Pattern OVERRIDE = Pattern.compile("(?m)^ {4}@Override\\s[^(]*?(\\w+)\\(");
    private static final int MAX_OVERRIDES = 2;
    private static final int MAX_CHANGED_LINES = 20;

    /** The steps that replace a node's data structures with the solution's, by the files of baseline and step. */
    private static final Set<List<String>> RESTRUCTURINGS = Set.of(List.of("5c-prefetch.java", "5c-one-sequence.java"));

    static List<Course.Entry> chapters() {
        return Course.written(ROOT).stream()
                .filter(page -> page.stage().isPresent())
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chapters")
    void eachStepBuildsOnTheBaselineThatItsRowNames(Course.Entry chapter) throws IOException {
        String text = Files.readString(chapter.source());
        List<Ladder> ladders = Ladder.in(chapter.name(), text);
        assertFalse(ladders.isEmpty() && chapter.name().matches("3[b-e]|4|5[bc]|6."), "the chapter needs a ladder");
        for (Ladder ladder : ladders) {
            assertTrue(text.contains("// book:begin ladder " + ladder.name()), "show the ladder " + ladder.name());
            for (Ladder.Step step : ladder.steps()) {
                assertTrue(
                        isOneStep(chapter.stage().orElseThrow(), step.design(), step.baseline()),
                        step + ": let one extend the other, and override at most two methods");
            }
        }
    }

    @ParameterizedTest(name = "{1} and {2}")
    @CsvSource({
        "8b, any-candidate, answer, true",
        "8b, answer, any-candidate, true",
        "8b, any-candidate, local-reads, false",
        "3d, hardened, answer, false",
        "5c, cached, 5b, true",
        "5c, one-sequence, 5b, false",
        "5c, cached, answer, false"
    })
    void tellsAStepFromAnotherProgram(String stage, String design, String baseline, boolean isStep) throws IOException {
        assertEquals(isStep, isOneStep(stage, design, baseline));
    }

    /** A solution extends no variant, so the row before it is the solution with one thing taken out. */
    private static boolean isOneStep(String stage, String design, String baseline) throws IOException {
        DesignFile after = DesignFile.of(ROOT, stage, design);
        DesignFile before = DesignFile.of(ROOT, stage, baseline);
        assertFalse(after.equals(before), design + " is its own baseline");
        if (RESTRUCTURINGS.contains(List.of(fileName(before), fileName(after)))) {
            return wiresPartsOf(DesignFile.of(ROOT, stage, "answer"), after);
        }
        if (after.parent().equals(Optional.of(before))) {
            return overrides(after).size() <= MAX_OVERRIDES;
        }
        if (before.parent().equals(Optional.of(after))) {
            return overrides(before).size() <= MAX_OVERRIDES;
        }
        if (!after.parent().equals(before.parent())) {
            return false;
        }
        if (after.parent().isPresent()) {
            return overrides(after).equals(overrides(before))
                    && overrides(after).size() <= MAX_OVERRIDES;
        }
        return Math.max(linesOnlyIn(after, before), linesOnlyIn(before, after)) <= MAX_CHANGED_LINES;
    }

    private static String fileName(DesignFile design) {
        return design.path().getFileName().toString();
    }

    /** Whether the step has no algorithm of its own, but only connects the solution's parts, or simpler forms of them. */
    private static boolean wiresPartsOf(DesignFile solution, DesignFile step) throws IOException {
        for (DesignFile part : step.needs()) {
            if (!solution.needs().contains(part) && !simplifiesAPartOf(solution, part)) {
                return false;
            }
        }
        return code(step).size() <= MAX_CHANGED_LINES;
    }

    private static boolean simplifiesAPartOf(DesignFile solution, DesignFile part) throws IOException {
        String text = part.text();
        boolean extendsAPart = solution.needs().stream()
                .anyMatch(original ->
                        text.contains(" extends " + fileName(original).replace(".java", " {")));
        return extendsAPart && overrides(part).size() <= MAX_OVERRIDES;
    }

    private static Set<String> overrides(DesignFile design) throws IOException {
        return OVERRIDE.matcher(design.text())
                .results()
                .map(method -> method.group(1))
                .filter(name -> !name.equals("main"))
                .collect(toSet());
    }

    private static int linesOnlyIn(DesignFile design, DesignFile other) throws IOException {
        var lines = new ArrayList<>(code(design));
        code(other).forEach(lines::remove);
        return lines.size();
    }

    /** A copy may drop {@code final} and {@code private}, so that other steps can extend it. */
    private static List<String> code(DesignFile design) throws IOException {
        return design.text()
                .lines()
                .map(line -> line.strip().replaceFirst("^(private )?(final )?", ""))
                .filter(line -> !line.matches("|(/|\\*|import ).*"))
                .toList();
    }
}
