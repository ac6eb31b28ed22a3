package testing;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Tag;

/** Marks a long test that the gate leaves out, because another test there covers the same feature. */
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@Tag(FullRun.TAG)
public @interface FullRun {
    String TAG = "full-run";
}
