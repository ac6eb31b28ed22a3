package workshop;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The name that a learning platform gives to a file or folder of its download. The patterns follow Moodle's
 * {@code mod/assign/classes/downloader.php} and Canvas's {@code lib/content_zipper.rb}.
 *
 * @param key tells apart learners of the same name
 * @param prefix all that the platform has put before the file's own name
 * @param file the name that the learner gave; empty for a folder
 */
public record PlatformName(String learner, String key, String prefix, String file) {
    /** {@code gh classroom clone student-repos} makes {@code SLUG-submissions/SLUG-LOGIN}. */
    public static final String CLASSROOM_SUFFIX = "-submissions";

    /** {@code Ada Lovelace_101_assignsubmission_file}, as a folder or before a file's name. */
    private static final Pattern MOODLE =
            Pattern.compile("(?<prefix>(?<key>(?<learner>.+?)(_\\d+)?)_assignsubmission_[a-z]+)_?(?<file>.*)");

    /** {@code lovelaceada_LATE_101_5001_Stage1.java}, where 101 is the learner and 5001 the file. */
    private static final Pattern CANVAS =
            Pattern.compile("(?<prefix>(?<key>(?<learner>[^\\p{Lu}\\s.]+?)(_LATE)?_[1-9]\\d*))"
                    + "(_[1-9]\\d*_|_(?=(text|link)\\.html$))(?<file>.+)");

    /** With anonymous grading, a code takes the place of the learner's name and number. */
    private static final Pattern ANONYMOUS_CANVAS =
            Pattern.compile("(?<prefix>(LATE_)?(?<key>(?<learner>anon_[A-Za-z\\d]+)))_(\\d+_)?(?<file>.+)");

    public static Optional<PlatformName> of(String name) {
        return Stream.of(MOODLE, ANONYMOUS_CANVAS, CANVAS)
                .map(pattern -> pattern.matcher(name))
                .filter(Matcher::matches)
                .findFirst()
                .map(parts -> new PlatformName(
                        parts.group("learner"), parts.group("key"), parts.group("prefix"), parts.group("file")));
    }

    /** Returns the path without a last name that every learner has, such as that of {@code class/ada/workshop}. */
    public static String ownFolder(String path) {
        return path.replaceFirst("(?<=[^./\\\\])([/\\\\](workshop|src))+$", "");
    }

    /** Returns the learner's name in the path of their folder or zip. */
    public static String learnerIn(String path) {
        String[] names = ("//" + ownFolder(path)).split("[/\\\\]");
        if (names.length == 0) {
            return path;
        }
        String name = names[names.length - 1];
        String parent = names[names.length - 2];
        if (parent.endsWith(CLASSROOM_SUFFIX)) {
            String slug = parent.substring(0, parent.length() - CLASSROOM_SUFFIX.length());
            name = name.replaceFirst("^" + Pattern.quote(slug + "-"), "");
        }
        return of(name).map(PlatformName::learner).orElse(name.replaceFirst("(?i)\\.zip$", ""));
    }
}
