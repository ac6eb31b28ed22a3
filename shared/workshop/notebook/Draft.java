package workshop.notebook;

import java.nio.file.Path;
import workshop.TextFiles;

/** What a file of the notebook should hold now. {@code score} writes it, and {@code book} shows it. */
public record Draft(Path file, byte[] content) {
    /** Returns whether the file changed. */
    boolean write() {
        return TextFiles.update(file, content);
    }
}
