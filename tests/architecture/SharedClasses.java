package architecture;

import cli.Bench;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import node.Node;

/** The classes whose source is in {@code shared}, read once for all architecture tests. */
final class SharedClasses {
    static final JavaClasses WITH_TESTS = new ClassFileImporter()
            .importUrls(Stream.of(Node.class, Bench.class, SharedClasses.class) // one class of each part
                    .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                    .distinct()
                    .toList());

    static final JavaClasses ALL = WITH_TESTS.that(areIn("shared"));

    /** Also the site builder, the scenarios and the puzzles. */
    static final JavaClasses WITH_DOCS = WITH_TESTS.that(areIn("shared").or(areIn("docs")));

    private SharedClasses() {}

    private static DescribedPredicate<JavaClass> areIn(String folder) {
        return DescribedPredicate.describe("are in " + folder, type -> {
            String file = type.getSourceCodeLocation().getSourceFileName();
            return Files.exists(Path.of(folder, type.getPackageName().replace('.', '/'), file));
        });
    }
}
