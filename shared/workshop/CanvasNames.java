package workshop;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import workshop.PlatformName.Platform;

/**
 * Reads the names in Canvas's download, such as {@code lovelaceada_LATE_101_5001_Stage1.java}: learner 101, file 5001.
 * One name can be ambiguous: {@code team_7_101_5001_Stage1.java} may be from the group "team_7", or from learner 7. The
 * other names decide.
 */
final class CanvasNames {
    private static final Pattern LEARNER =
            Pattern.compile("(?<learner>[^\\p{Lu}\\s.]+)(?<late>_LATE)?_(?<id>[1-9]\\d*)");
    private static final Pattern ANONYMOUS = Pattern.compile("(?<late>LATE_)?(?<id>(?<learner>anon_[A-Za-z\\d]+))");
    private static final Pattern UPLOAD = Pattern.compile("_(?<id>[1-9]\\d*)_(?!(text|link)\\.html$)(?<file>.+)");
    private static final Pattern TEXT_OR_LINK = Pattern.compile("_(?<id>)(?<file>(text|link)\\.html)");
    private static final Pattern YEAR_AND_MONTH = Pattern.compile("20\\d\\d_(\\d|1[012])");

    /** The files were uploaded within days of each other, while the accounts may be years apart. */
    private static final int FILE_WEIGHT = 20;

    private CanvasNames() {}

    /** Returns the likeliest reading of each name that has one, unless another name contradicts it. */
    static Map<String, PlatformName> read(Collection<String> names) {
        var readings = new HashMap<String, List<PlatformName>>();
        names.forEach(name -> readings.put(name, readings(name)));
        List<PlatformName> all =
                readings.values().stream().flatMap(List::stream).toList();
        List<PlatformName> certain = readings.values().stream()
                .filter(ofName -> ofName.size() == 1)
                .map(List::getFirst)
                .filter(name -> !name.isAnonymous() && !name.fileId().isEmpty())
                .toList();
        Comparator<PlatformName> likeliestFirst = Comparator.comparingDouble(
                        (PlatformName name) -> distance(name, certain))
                .thenComparing(name -> hasShortNumber(name) || isContradicted(name, all));
        var chosen = new HashMap<String, PlatformName>();
        readings.forEach(
                (name, ofName) -> ofName.stream().min(likeliestFirst).ifPresent(best -> chosen.put(name, best)));
        List<PlatformName> likeliest = List.copyOf(chosen.values());
        chosen.values().removeIf(name -> isContradicted(name, likeliest));
        return chosen;
    }

    private static List<PlatformName> readings(String name) {
        var readings = new ArrayList<PlatformName>();
        for (int end = name.indexOf('_'); end >= 0; end = name.indexOf('_', end + 1)) {
            String prefix = name.substring(0, end);
            Matcher learner = ANONYMOUS.matcher(prefix).matches() ? ANONYMOUS.matcher(prefix) : LEARNER.matcher(prefix);
            String rest = name.substring(end);
            Matcher file = TEXT_OR_LINK.matcher(rest).matches() ? TEXT_OR_LINK.matcher(rest) : UPLOAD.matcher(rest);
            if (!learner.matches() || !file.matches()) {
                continue;
            }
            var reading = new PlatformName(
                    Platform.CANVAS,
                    learner.group("learner"),
                    learner.group("id"),
                    learner.group("late") != null,
                    prefix,
                    file.group("id"),
                    file.group("file"));
            if (reading.isAnonymous() || reading.fileId().isEmpty()) {
                return List.of(reading);
            }
            if (!YEAR_AND_MONTH.matcher(reading.id() + "_" + reading.fileId()).matches()) {
                readings.add(reading);
            }
        }
        return readings;
    }

    /** Canvas numbers its users and files in sequence, so the numbers in one download are of similar size. */
    private static double distance(PlatformName name, List<PlatformName> certain) {
        return certain.stream()
                .mapToDouble(other ->
                        logRatio(name.id(), other.id()) + FILE_WEIGHT * logRatio(name.fileId(), other.fileId()))
                .min()
                .orElse(0);
    }

    private static double logRatio(String number, String other) {
        return Math.abs(Math.log(Double.parseDouble(number) / Double.parseDouble(other)));
    }

    /** One or two digits more often belong to the name of a group or a file. */
    private static boolean hasShortNumber(PlatformName name) {
        return name.id().length() <= 2 || name.fileId().length() <= 2;
    }

    /** A number stands for one learner or one file. A zip may have been unpacked beside itself. */
    private static boolean isContradicted(PlatformName name, List<PlatformName> others) {
        for (PlatformName other : others) {
            boolean sharesId = name.id().equals(other.id()) && !name.learner().equals(other.learner());
            boolean sharesFileId = !name.fileId().isEmpty()
                    && name.fileId().equals(other.fileId())
                    && !PlatformName.withoutZip(name.file()).equals(PlatformName.withoutZip(other.file()));
            if (sharesId || sharesFileId) {
                return true;
            }
        }
        return false;
    }
}
