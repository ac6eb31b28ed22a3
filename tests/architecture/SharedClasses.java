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

    static final JavaClasses ALL = WITH_TESTS.that(DescribedPredicate.describe("are in shared", SharedClasses::has));

    private SharedClasses() {}

    private static boolean has(JavaClass type) {
        String file = type.getSourceCodeLocation().getSourceFileName();
        return Files.exists(Path.of("shared", type.getPackageName().replace('.', '/'), file));
    }
}
