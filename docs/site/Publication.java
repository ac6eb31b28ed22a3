package site;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A site that {@code book} can write or serve: the course, or a learner's notebook. */
public interface Publication {
    /**
     * Returns the site's files by their names.
     *
     * @throws BrokenBook if a mistake prevents the build
     */
    Map<String, byte[]> build() throws IOException;

    /** Returns the files and folders that the site is made from, relative to its top folder. */
    List<String> inputs();
}
