package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

/**
 * A script that a stock JBang starts from our catalog finds its clone, from any directory. The launcher hands these
 * command lines to the real JBang unchanged, so it does not say where the clone is.
 */
@DisabledOnOs(OS.WINDOWS)
@FullRun
class StockCatalogTest {
    private static final List<String> REAL_FILES = List.of(
            "shared/bench/support/Location.java", "config/verbs/Bench.java", "shared/cli/catalog/CatalogMain.java");

    @TempDir
    Path folder;

    @Test
    void theCloneIsFoundThroughAnAddedCatalogAndAfterAMove() throws Exception {
        var clone = new Clone(folder, "my clone");
        clone.withRealTools().set("JBANG_DIR", folder.resolve("jbang-settings").toString());

        for (String file : REAL_FILES) {
            clone.write(file, Files.readString(Clone.repository().resolve(file)));
        }
        clone.write("shared/cli/Bench.java", """
            //DEPS ../../.jbang/location.jar
            //SOURCES ../bench/support/Location.java
            package cli;
            public class Bench {
                public static void main(String[] arguments) {
                    IO.println(bench.support.Location.find().orElseThrow());
                }
            }
            """);

        String catalog = clone.root.resolve("jbang-catalog.json").toString();
        jbang(clone, "catalog", "add", "--global", "--name", "glomers", catalog);
        assertEquals(clone.root + "\n", jbang(clone, "check@glomers"));

        // JBang reuses its cached build here, because the sources are the same.
        Path moved = Files.move(clone.root, clone.root.resolveSibling("moved clone"));
        String movedCatalog = moved.resolve("jbang-catalog.json").toString();
        assertEquals(moved + "\n", jbang(clone, "run", "--catalog", movedCatalog, "check"));
    }

    /** Runs JBang in an empty directory, and returns its standard output. */
    private static String jbang(Clone clone, String... arguments) throws Exception {
        Clone.Result result = clone.start(clone.bin, Clone.repository().resolve("jbang"), arguments)
                .finish("");
        assertEquals(0, result.code(), result.err());
        return result.out();
    }
}
