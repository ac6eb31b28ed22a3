package architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Files;
import java.nio.file.Path;

/** The classes whose source is in {@code shared}, read once for all architecture tests. */
final class SharedClasses {
    static final JavaClasses WITH_TESTS = new ClassFileImporter()
            .importUrl(SharedClasses.class.getProtectionDomain().getCodeSource().getLocation());

    static final JavaClasses ALL = WITH_TESTS.that(DescribedPredicate.describe("are in shared", SharedClasses::has));

    private SharedClasses() {}

    private static boolean has(JavaClass type) {
        String file = type.getSourceCodeLocation().getSourceFileName();
        return Files.exists(Path.of("shared", type.getPackageName().replace('.', '/'), file));
    }
}
