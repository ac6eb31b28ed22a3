package claims;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import testing.FullRun;

/** A test of what a page says that a run does. It also fails if the page no longer says so. */
@Retention(RetentionPolicy.RUNTIME)
@Test
@FullRun
@ExtendWith(Claim.QuoteCheck.class)
@interface Claim {
    /** The page's path in the repository. */
    String page();

    /** A phrase from one line of the page. */
    String says();

    final class QuoteCheck implements AfterEachCallback {
        @Override
        public void afterEach(ExtensionContext context) throws IOException {
            Claim claim = context.getRequiredTestMethod().getAnnotation(Claim.class);
            assertTrue(
                    Files.readString(Path.of(claim.page())).contains(claim.says()),
                    "%s no longer says \"%s\". Make the test show what the page says now."
                            .formatted(claim.page(), claim.says()));
        }
    }
}
