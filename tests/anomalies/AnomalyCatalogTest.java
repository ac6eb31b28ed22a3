package anomalies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.AnomalyRules;
import bench.checker.AnomalyTrait;
import bench.run.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.PagePart;
import workshop.exercise.AnomalyCatalog;
import workshop.exercise.AnomalyCatalog.Entry;

/** The catalogue lists exactly the judge's anomalies, and what is generated from it is current. */
class AnomalyCatalogTest {
    private static final boolean REWRITES = System.getenv("WRITE_ANOMALIES") != null;
    private static final String REMEDY = "edit " + AnomalyCatalog.FILE + ", and run " + Generated.COMMAND;
    private static final AnomalyCatalog CATALOG = AnomalyCatalog.read(Path.of(""));
    private static final Generated GENERATED = new Generated(CATALOG);

    @Test
    void itListsExactlyTheAnomaliesThatTheJudgeCanReport() throws IOException {
        Set<String> reportable = ReportableAnomalies.all();

        assertEquals(Set.of(), without(reportable, Set.copyOf(CATALOG.names())), "add to " + AnomalyCatalog.FILE);
        assertEquals(Set.of(), without(Set.copyOf(CATALOG.names()), reportable), "nothing reports these");
    }

    @Test
    void eachAnomalyHasOneEntryWithARuleOrAMeaning() {
        assertEquals(CATALOG.names().stream().distinct().toList(), CATALOG.names());
        for (Entry entry : CATALOG.entries()) {
            assertTrue(
                    entry.rule().isPresent() != entry.meaning().isPresent(),
                    "give " + entry.name() + " either a rule or a meaning in " + AnomalyCatalog.FILE);
        }
    }

    @Test
    void theTasksNameOnlyItsAnomalies() {
        List<String> unknown = Stage.ALL.stream()
                .flatMap(stage -> Stage.taskOf(stage.id()).rules().stream())
                .flatMap(rule -> rule.anomalies().stream())
                .filter(name -> CATALOG.find(name).isEmpty())
                .toList();

        assertEquals(List.of(), unknown);
    }

    @Test
    void theReferenceIsCurrent() throws IOException {
        new PagePart(Path.of("docs/commands.adoc"), "../challenges/exercises/anomalies.toml")
                .assertOrRewrite(GENERATED.reference(), REWRITES, REMEDY);
    }

    @Test
    void theFieldGuidesIndexIsCurrent() throws IOException {
        new PagePart(Path.of("docs/gallery.adoc"), "../challenges/exercises/anomalies.toml")
                .assertOrRewrite(GENERATED.fieldGuideIndex(), REWRITES, REMEDY);
    }

    @Test
    void theReportsRulesAreCurrent() throws IOException {
        assertCurrent(Path.of("shared/bench/report/html/page/rules.js"), GENERATED.reportScript());
    }

    @Test
    void theJudgesTraitsAreCurrent() throws IOException {
        Path file = Path.of("shared/bench/checker/AnomalyTrait.java");
        assertCurrent(file, GENERATED.withTraits(Files.readString(file)));
    }

    @Test
    void theJudgesRulesAreCurrent() throws IOException {
        Path file = Path.of("shared/bench/checker/AnomalyRules.java");
        assertCurrent(file, GENERATED.withRules(Files.readString(file)));
        if (!REWRITES) {
            CATALOG.entries().forEach(entry -> assertEquals(entry.rule(), AnomalyRules.of(entry.name())));
        }
    }

    @Test
    void anAnomalyOfAUsersOwnWorkloadHasNoRuleAndNoTraits() {
        assertEquals(Optional.empty(), AnomalyRules.of("overdrawn account"));
        for (AnomalyTrait trait : AnomalyTrait.values()) {
            assertFalse(trait.appliesTo("overdrawn account"), trait.name());
        }
    }

    @Test
    void anEndingAddsItsOrderToTheRuleUnlessTheNameHasAnEntryOfItsOwn() {
        assertEquals(
                ruleOf("G1c") + " Each client's transactions count in the order in which it made them.",
                ruleOf("G1c-process"));
        assertFalse(ruleOf("G1c-realtime").contains("must come first"));
    }

    @Test
    void namesAndAHintAreEnoughForWatch(@TempDir Path root) throws IOException {
        write(root, "[[anomaly]]\nnames = ['overdrawn']\nhint = 'Check the balance.'\n");

        assertEquals(
                List.of(new Entry(
                        "overdrawn", Optional.empty(), Optional.empty(), List.of(), List.of(), "Check the balance.")),
                AnomalyCatalog.read(root).entries());
    }

    @Test
    void anUnknownTraitIsRefusedWithTheKnownOnes(@TempDir Path root) throws IOException {
        write(root, "[[anomaly]]\nnames = ['overdrawn']\ntraits = ['SLOW']\nhint = ''\n");

        String message = assertThrows(IllegalStateException.class, () -> AnomalyCatalog.read(root))
                .getMessage();

        assertTrue(message.matches("(?s).*anomalies.toml: .*SLOW.*NEEDS_FULL_RUN.*"), message);
    }

    private static void assertCurrent(Path file, String expected) throws IOException {
        if (REWRITES) {
            Files.writeString(file, expected);
        } else {
            assertEquals(expected, Files.readString(file), REMEDY);
        }
    }

    private static Set<String> without(Set<String> names, Set<String> others) {
        var rest = new TreeSet<>(names);
        rest.removeAll(others);
        return rest;
    }

    private static String ruleOf(String name) {
        return CATALOG.find(name).flatMap(Entry::rule).orElseThrow();
    }

    private static void write(Path root, String text) throws IOException {
        Path file = root.resolve(AnomalyCatalog.FILE);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
