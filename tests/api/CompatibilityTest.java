package api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import bench.gallery.Variant;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

/** Programs that were written against a release keep working: the code has all that {@code config/api} lists. */
class CompatibilityTest {
    private static final Path SIGNATURES = Path.of("config/api/signatures.txt");
    private static final Path NAMES = Path.of("config/api/names.txt");
    private static final Path VARIANTS = Path.of("config/api/variants.txt");
    private static final String SIMULATOR = "shared/sim/";
    private static final boolean RECORDS_ADDITIONS = System.getenv("WRITE_API") != null;

    @Test
    void javaSignaturesSurvive() throws IOException {
        ApiList current = JavaApi.of(PublicSources.all(), PublicSources.DEPENDENCIES);
        current.keepOnlyChosen(SIMULATOR, ApiList.read(SIGNATURES));

        List<String> addedToNode = current.missingFrom(ApiList.read(SIGNATURES)).stream()
                .filter(entry -> entry.startsWith("shared/node/Node.java Node: "))
                .toList();
        assertNone(addedToNode, "A new member of Node can clash with a learner's own. Put these in another class:");
        assertMatches(SIGNATURES, current);
    }

    @Test
    void aSimulatorTypeIsPromisedOnlyOnceItsHeadingIsListed(@TempDir Path folder) throws IOException {
        ApiList listed = ApiList.read(Files.writeString(folder.resolve("list"), "shared/sim/A.java A\n"));
        var current = new ApiList();
        for (String type : List.of("kv/K.java K", "sim/A.java A", "sim/A.java A.Nested", "sim/B.java B")) {
            current.add("shared/" + type, List.of("class"));
        }

        current.keepOnlyChosen(SIMULATOR, listed);

        assertEquals(List.of("shared/kv/K.java K: class", "shared/sim/A.java A: class"), current.missingFrom(listed));
    }

    @Test
    void namesSurvive() throws IOException, ReflectiveOperationException {
        assertMatches(NAMES, PublicNames.all());
    }

    @Test
    @FullRun
    void theVariantsClassesAndConstantsSurvive() throws IOException, SourceProblem {
        assertMatches(VARIANTS, PublicNames.of(Variant.all(Path.of(""))));
    }

    @Test
    void aVariantHasTheListedNames() throws IOException, SourceProblem {
        List<Variant> one = Variant.all(Path.of("")).stream()
                .filter(variant -> variant.file().endsWith("3c-outbox.java"))
                .toList();

        assertEquals(1, one.size());
        assertNone(PublicNames.of(one).missingFrom(ApiList.read(VARIANTS)), VARIANTS + " lacks these:");
    }

    private static void assertMatches(Path file, ApiList current) throws IOException {
        ApiList promised = ApiList.read(file);
        assertNone(
                promised.missingFrom(current), file + " promises these, but they changed or are gone. Restore them:");
        if (RECORDS_ADDITIONS) {
            current.write(file);
        } else {
            assertNone(
                    current.missingFrom(promised),
                    "These are new. Make them internal, or list them with WRITE_API=1 ./jbang test CompatibilityTest:");
        }
    }

    private static void assertNone(List<String> entries, String problem) {
        if (!entries.isEmpty()) {
            fail(problem + "\n" + String.join("\n", entries).indent(2));
        }
    }
}
