package launcher;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a clone that has already fetched JBang. */
abstract class WithClone {
    @TempDir
    Path folder;

    Clone clone;

    @BeforeEach
    void makeClone() throws IOException {
        clone = new Clone(folder).fetched();
    }
}
