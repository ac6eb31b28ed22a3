package workshop;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name that a learning platform gives to a file or folder of its download. The patterns follow Moodle's
 * {@code mod/assign/classes/downloader.php} and Canvas's {@code lib/content_zipper.rb}.
 *
 * @param id the number of the learner or group, or Canvas's anonymous code; empty for Moodle's default group
 * @param prefix all that the platform has put before the file's own name
 * @param fileId Canvas's number of an uploaded file, or empty
 * @param file the name that the learner gave; empty for a folder
 */
public record PlatformName(
        Platform platform, String learner, String id, boolean isLate, String prefix, String fileId, String file) {
    /** {@code gh classroom clone student-repos} makes {@code SLUG-submissions/SLUG-LOGIN}. */
    public static final String CLASSROOM_SUFFIX = "-submissions";

    /** {@code Ada Lovelace_101_assignsubmission_file}, as a folder or before a file's name. */
    private static final Pattern MOODLE =
            Pattern.compile("(?<prefix>(?<learner>.+?)(_(?<id>\\d+))?_assignsubmission_[a-z]+)_?(?<file>.*)");

    /** The platforms that take marks and feedback back. */
    public enum Platform {
        MOODLE,
        CANVAS
    }

    /**
     * Reads the names in one folder, and returns those that a platform gave. Any name with two numbers looks like
     * Canvas's, so these count only if most names are a platform's.
     */
    public static Map<String, PlatformName> among(Collection<String> names) {
        var ofMoodle = new HashMap<String, PlatformName>();
        for (String name : names) {
            Matcher parts = MOODLE.matcher(name);
            if (parts.matches()) {
                String id = Optional.ofNullable(parts.group("id")).orElse("");
                ofMoodle.put(
                        name,
                        new PlatformName(
                                Platform.MOODLE,
                                parts.group("learner"),
                                id,
                                false,
                                parts.group("prefix"),
                                "",
                                parts.group("file")));
            }
        }
        var ofBoth = new HashMap<>(CanvasNames.read(names));
        ofBoth.putAll(ofMoodle);
        return ofBoth.size() * 2 > names.size() ? ofBoth : ofMoodle;
    }

    public boolean isAnonymous() {
        return id.startsWith("anon_");
    }

    /** Returns the path without a last name that every learner has, such as that of {@code class/ada/workshop}. */
    public static String ownFolder(String path) {
        return path.replaceFirst("(?<=[^./\\\\])([/\\\\](workshop|src))+$", "");
    }

    /** Returns the learner's name in the path of their folder or zip. */
    public static String learnerIn(String path) {
        String name = lastName(path);
        return Optional.ofNullable(among(List.of(name)).get(name))
                .map(PlatformName::learner)
                .orElse(withoutZip(name));
    }

    public static String withoutZip(String name) {
        return name.replaceFirst("(?i)\\.zip$", "");
    }

    /** Returns the name of a learner's folder or zip, without what GitHub Classroom has put before it. */
    public static String lastName(String path) {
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
        return name;
    }
}
