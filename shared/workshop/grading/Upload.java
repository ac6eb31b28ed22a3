package workshop.grading;

import static java.nio.charset.StandardCharsets.UTF_8;
import static workshop.grading.GradeSheet.line;
import static workshop.grading.GradeSheet.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import workshop.PlatformName;
import workshop.PlatformName.Platform;
import workshop.TextFiles;

/** The marks and the feedback of one platform's learners, in the forms that its importers take. */
final class Upload {
    private final Platform platform;
    private final List<Grade> grades;
    private final Consumer<String> log;

    Upload(Platform platform, List<Grade> ofClass, Consumer<String> log) {
        this.platform = platform;
        this.grades = ofClass.stream()
                .filter(grade -> grade.platformNames().stream().anyMatch(name -> name.platform() == platform))
                .toList();
        this.log = log;
    }

    /** A learner without a mark gets no row, because Canvas takes an empty cell for a change. */
    void save(String title, GradePaths paths) {
        if (grades.isEmpty()) {
            return;
        }
        List<String> ids = grades.stream().map(Grade::platformId).toList();
        var marks = new StringBuilder(line(header(title)));
        var feedback = new TreeMap<String, byte[]>();
        for (Grade grade : grades) {
            if (grade.platformId().isEmpty() || Collections.frequency(ids, grade.platformId()) > 1) {
                log.accept("Nothing to upload for " + grade.label() + ": the number is missing, or in two rows.");
                continue;
            }
            feedback.putAll(platform == Platform.MOODLE ? moodleFeedback(grade) : canvasFeedback(grade));
            if (!grade.report().canBeGraded()) {
                log.accept("No mark to upload for " + grade.label() + ": see the problem column.");
            } else if (grade.platformNames().getFirst().isAnonymous()) {
                log.accept("No mark to upload for " + grade.label() + ": Canvas imports no anonymous marks.");
            } else {
                marks.append(line(row(grade)));
            }
        }
        TextFiles.update(paths.upload(platform, ".csv"), marks.toString().getBytes(UTF_8));
        TextFiles.update(paths.upload(platform, ".zip"), zip(feedback));
    }

    void printInstructions(GradePaths paths) {
        if (grades.isEmpty()) {
            return;
        }
        log.accept("Upload the marks in %s, and then the feedback in %s"
                .formatted(paths.upload(platform, ".csv"), paths.upload(platform, ".zip")));
        if (platform == Platform.MOODLE) {
            log.accept("If groups handed in, upload only the feedback: Moodle would take a group's number for a"
                    + " learner's.");
        }
    }

    /** For Moodle's {@code mod/assign/feedback/offline} and Canvas's {@code lib/gradebook_importer.rb}. */
    private List<String> header(String title) {
        return switch (platform) {
            case MOODLE -> List.of("Identifier", "Full name", "Grade", "Last modified (grade)");
            case CANVAS -> List.of("Student", "ID", "SIS User ID", "SIS Login ID", "Section", text(title));
        };
    }

    /** Both find the learner by number. Moodle keeps a mark that has changed since the row's time. */
    private List<String> row(Grade grade) {
        String name = text(grade.report().name());
        String points = String.valueOf(grade.report().points());
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        return switch (platform) {
            case MOODLE -> List.of("Participant " + grade.platformId(), name, points, now);
            case CANVAS -> List.of(name, grade.platformId(), "", "", "", points);
        };
    }

    /** For {@code importziplib.php}, which splits at underscores. Moodle before 4.1 has the last one too. */
    private static Map<String, byte[]> moodleFeedback(Grade grade) {
        String folder = grade.report().name().replace('_', ' ') + "_" + grade.platformId() + "_assignsubmission_file_";
        return Map.of(folder + "/" + FeedbackPage.FILE, grade.page().html().getBytes(UTF_8));
    }

    /**
     * For {@code infer_comment_context_from_filename}, which takes a name's first two numbers for the learner and one of
     * their files. Canvas renames the feedback after that file, so it must open as a zip or as a source file does.
     */
    private Map<String, byte[]> canvasFeedback(Grade grade) {
        Optional<PlatformName> handedIn = grade.platformNames().stream()
                .filter(name -> !name.fileId().isEmpty())
                .max(Comparator.comparing(name -> name.file().matches("(?i).*\\.(java|zip)")));
        if (handedIn.isEmpty()) {
            log.accept("No feedback to upload for " + grade.label() + ": Canvas needs a file that was handed in.");
            return Map.of();
        }
        PlatformName name = handedIn.get();
        String withoutNumbers = name.learner().replace('_', '-').replaceFirst("^\\d+$", "group$0");
        String stem = (name.isAnonymous() ? "" : withoutNumbers + "_") + name.id() + "_" + name.fileId() + "_feedback";
        if (name.file().matches("(?i).*\\.zip")) {
            return Map.of(
                    stem + ".zip",
                    zip(Map.of(FeedbackPage.FILE, grade.page().html().getBytes(UTF_8))));
        }
        return Map.of(stem + ".txt", grade.page().plainText().getBytes(UTF_8));
    }

    static byte[] zip(Map<String, byte[]> files) {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
