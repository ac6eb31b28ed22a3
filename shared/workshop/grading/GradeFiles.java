package workshop.grading;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import bench.support.ExitCodes;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import workshop.PlatformName.Platform;
import workshop.TextFiles;
import workshop.exercise.Catalog;

/**
 * Saves a grading: the sheet, the feedback and the platforms' uploads. If any of these exists, the new ones are first
 * written in full as {@code grades-unfinished-N}, so that a full disk costs nothing. Only then do the earlier ones become
 * {@code grades-earlier-N}. Ctrl-C waits for a save that has begun.
 */
public final class GradeFiles implements AutoCloseable {
    private final GradePaths target;
    private final GradePaths draft;
    private final Catalog catalog;
    private final Consumer<String> log;
    private final Set<Grade> withSavedFeedback = new HashSet<>();
    private boolean isUnfinished;
    private boolean isClosed;

    public GradeFiles(Path sheet, Catalog catalog, Consumer<String> log) {
        this.target = new GradePaths(sheet);
        this.draft = target.isFree() ? target : target.firstFree("unfinished");
        this.catalog = catalog;
        this.log = log;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    public Path feedbackFolder() {
        return target.feedback();
    }

    public synchronized void saveSoFar(List<Grade> grades) {
        if (isClosed) {
            return;
        }
        saveSheet(GradeSheet.of(grades, catalog.ids()).getBytes(UTF_8), draft);
        isUnfinished = true;
        grades.forEach(this::saveFeedback);
    }

    /** @param sheetWriter replaces the sheet, which may be a pipe or a link */
    public synchronized void finish(List<Grade> grades, Consumer<String> sheetWriter) {
        if (isClosed) {
            return;
        }
        saveSoFar(grades);
        if (hasEarlierSheet()
                && grades.stream().noneMatch(grade -> grade.report().canBeGraded())) {
            log.accept("No submission could be graded, so %s is unchanged. See %s."
                    .formatted(target.sheet(), draft.sheet()));
            isUnfinished = false;
            return;
        }
        String title = catalog.assignment().map(GradePaths::stem).orElse("Gossip Glomers");
        List<Upload> uploads = Stream.of(Platform.values())
                .map(platform -> new Upload(platform, grades, log))
                .toList();
        uploads.forEach(upload -> upload.save(title, draft));
        if (draft.equals(target)) {
            isUnfinished = false;
        } else {
            keepEarlierGrading();
            sheetWriter.accept(GradeSheet.of(grades, catalog.ids()));
            isUnfinished = false;
            moveCompanions(draft, target);
            draft.sheet().toFile().delete();
        }
        log.accept("Each learner's feedback is in " + target.feedback());
        uploads.forEach(upload -> upload.printInstructions(target));
    }

    private boolean hasEarlierSheet() {
        return !draft.equals(target) && target.sheet().toFile().length() > 0;
    }

    /** The sheet is copied and not moved, so that it keeps its permissions, and a link stays a link. */
    private void keepEarlierGrading() {
        GradePaths earlier = target.firstFree("earlier");
        if (hasEarlierSheet()) {
            try {
                Files.copy(target.sheet(), earlier.sheet(), StandardCopyOption.COPY_ATTRIBUTES);
                saveSheet(Files.readAllBytes(earlier.sheet()), earlier);
            } catch (IOException e) {
                throw new UserError(
                        "cannot keep a copy of " + target.sheet() + ": " + UserError.reason(e), ExitCodes.IO_ERROR);
            }
        }
        moveCompanions(target, earlier);
        List<String> kept = Stream.concat(Stream.of(earlier.sheet()), earlier.companions().stream())
                .filter(GradePaths::exists)
                .map(Path::toString)
                .toList();
        if (!kept.isEmpty()) {
            log.accept("The earlier grading is kept as " + String.join(", ", kept));
        }
    }

    private static void moveCompanions(GradePaths from, GradePaths to) {
        for (int index = 0; index < from.companions().size(); index++) {
            Path file = from.companions().get(index);
            Path renamed = to.companions().get(index);
            try {
                if (GradePaths.exists(file)) {
                    Files.move(file, renamed);
                }
            } catch (IOException e) {
                throw new UserError(
                        "cannot rename %s to %s: %s. Nothing is lost. Correct that, and grade again."
                                .formatted(file, renamed, UserError.reason(e)),
                        ExitCodes.IO_ERROR);
            }
        }
    }

    /** Points the replay commands at the sheet's own feedback. Other bytes stay: a spreadsheet may have re-encoded them. */
    private void saveSheet(byte[] content, GradePaths paths) {
        String bytes = new String(content, ISO_8859_1).replace(feedbackNameBytes(target), feedbackNameBytes(paths));
        TextFiles.update(paths.sheet(), bytes.getBytes(ISO_8859_1));
    }

    private static String feedbackNameBytes(GradePaths paths) {
        return new String(paths.feedback().getFileName().toString().getBytes(UTF_8), ISO_8859_1);
    }

    private void saveFeedback(Grade grade) {
        if (!withSavedFeedback.contains(grade)) {
            grade.files()
                    .forEach((file, text) -> TextFiles.update(
                            draft.feedback().resolve(target.feedback().relativize(file)), text.getBytes(UTF_8)));
            withSavedFeedback.add(grade);
        }
    }

    @Override
    public synchronized void close() {
        if (isUnfinished && !isClosed) {
            log.accept("The grading did not finish. The marks so far are in " + draft.sheet() + ".");
            log.accept((hasEarlierSheet() ? target.sheet() + " is unchanged. " : "") + "Run the command again.");
        }
        isClosed = true;
    }
}
