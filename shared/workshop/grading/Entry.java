package workshop.grading;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * A file that was handed in, in a folder or in an archive. It is read only on demand.
 *
 * @param path relative, with slashes. One that ends in a slash only shows that a folder exists.
 * @param size the bytes that an archive declares for it; 0 for a file in a folder
 * @param onDisk empty if it is in an archive
 */
record Entry(String path, long size, Optional<Path> onDisk, Content content) {
    interface Content {
        InputStream open() throws IOException;
    }

    Entry at(String otherPath) {
        return new Entry(otherPath, size, onDisk, content);
    }

    boolean isFile() {
        return !name().isEmpty();
    }

    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns the folder with its final slash, or an empty string. */
    String folder() {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** Returns the first name of the path. */
    String top() {
        return path.split("/", 2)[0];
    }

    Entry belowTop() {
        return at(path.substring(path.indexOf('/') + 1));
    }

    boolean hasExtension(String extension) {
        return path.toLowerCase(Locale.ROOT).endsWith(extension);
    }
}
