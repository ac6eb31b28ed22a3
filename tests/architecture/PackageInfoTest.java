package architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A package of the judge or its clients says what it is for. */
class PackageInfoTest {
    @Test
    void everyPackageOutsideTheLibrariesHasAPackageInfo() {
        List<String> unmarked = SharedClasses.ALL.stream()
                .map(JavaClass::getPackageName)
                .filter(name -> !name.matches("|node|kv|junit|sim(\\..*)?|org\\..*"))
                .distinct()
                .filter(name -> Files.notExists(Path.of("shared", name.replace('.', '/'), "package-info.java")))
                .toList();
        assertEquals(List.of(), unmarked);
    }
}
