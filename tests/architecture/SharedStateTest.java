package architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Locale;
import java.util.TimeZone;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests run at the same time in one JVM: what one of them changes there, however shortly, now and then fails another. */
class SharedStateTest {
    /** Picocli, for one, drops the writers that it was given where System.out has changed since its command line was made. */
    @Test
    void noTestSwapsWhatAllShare() {
        var tests = new ClassFileImporter()
                .withImportOption(location -> location.matches(Pattern.compile(".*Test(\\$.*)?\\.class")))
                .importUrl(getClass().getProtectionDomain().getCodeSource().getLocation());
        noClasses()
                .should()
                .callMethod(System.class, "setOut", PrintStream.class)
                .orShould()
                .callMethod(System.class, "setErr", PrintStream.class)
                .orShould()
                .callMethod(System.class, "setIn", InputStream.class)
                .orShould()
                .callMethod(Locale.class, "setDefault", Locale.class)
                .orShould()
                .callMethod(TimeZone.class, "setDefault", TimeZone.class)
                .check(tests);
    }
}
