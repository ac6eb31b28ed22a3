package workshop.grading;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import workshop.PlatformName;

/** Where one learner's feedback goes: their page, and the files that replay commands need. */
record FeedbackFolder(Path path) {
    private static final int MAX_NAME_LENGTH = 60;

    /** Returns a folder for each submission, named like it. Names stay distinct where file systems ignore case. */
    static List<FeedbackFolder> allIn(Path parent, List<Downloads.HandIn> handIns) {
        Set<String> taken = new HashSet<>();
        return handIns.stream()
                .map(handIn -> new FeedbackFolder(parent.resolve(claimName(handIn, taken))))
                .toList();
    }

    private static String claimName(Downloads.HandIn handIn, Set<String> taken) {
        String plain = PlatformName.ownFolder(handIn.folder())
                .replaceAll("(?i).*[/\\\\]|\\.zip$|_assignsubmission.*", "")
                .replaceAll("[^\\p{L}\\d_-]+", "-");
        if (!UTF_8.name().equals(System.getProperty("sun.jnu.encoding"))) {
            plain = plain.replaceAll("\\P{ASCII}", "-");
        }
        String stem = plain.matches("-*") ? "learner" : plain.substring(0, Math.min(plain.length(), MAX_NAME_LENGTH));
        String name = stem;
        for (int number = 2; taken.contains(name.toLowerCase(Locale.ROOT)); number++) {
            name = stem + "-" + number;
        }
        taken.add(name.toLowerCase(Locale.ROOT));
        return name;
    }
}
