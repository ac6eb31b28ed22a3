package workshop.grading;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import bench.support.ExitCodes;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import workshop.PlatformName.Platform;
import workshop.TextFiles;
import workshop.exercise.Catalog;

/**
 * Saves a grading: the sheet, the feedback and the platforms' uploads. An earlier sheet and its feedback stay until the
 * last learner has been graded. Each file is replaced atomically, and Ctrl-C waits for a save that has begun.
 */
public final class GradeFiles implements AutoCloseable {
    private final Path sheet;
    private final Path sheetSoFar;
    private final Catalog catalog;
    private final Consumer<String> log;
    private final Set<Grade> withSavedFeedback = new HashSet<>();
    private boolean isUnfinished;
    private boolean isClosed;

    public GradeFiles(Path sheet, Catalog catalog, Consumer<String> log) {
        this.sheet = sheet;
        this.catalog = catalog;
        this.log = log;
        this.sheetSoFar = firstFree("-unfinished-");
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    public Path feedbackFolder() {
        return beside("-feedback");
    }

    public synchronized void saveSoFar(List<Grade> grades) {
        if (isClosed) {
            return;
        }
        TextFiles.update(sheetSoFar, GradeSheet.of(grades, catalog.ids()).getBytes(UTF_8));
        isUnfinished = true;
        if (sheetSoFar.equals(sheet)) {
            grades.forEach(this::saveFeedback);
        }
    }

    /** @param sheetWriter replaces the sheet, which may be a pipe or a link */
    public synchronized void finish(List<Grade> grades, Consumer<String> sheetWriter) {
        if (isClosed) {
            return;
        }
        boolean hasEarlierSheet = !sheetSoFar.equals(sheet) && sheet.toFile().length() > 0;
        if (hasEarlierSheet && grades.stream().noneMatch(grade -> grade.report().canBeGraded())) {
            log.accept("No submission could be graded, so " + sheet + " is unchanged. See " + sheetSoFar + ".");
            isUnfinished = false;
            return;
        }
        if (hasEarlierSheet) {
            keepEarlierSheetIfLongerThan(grades.size());
        }
        grades.forEach(this::saveFeedback);
        log.accept("Each learner's feedback is in " + feedbackFolder());
        String title = catalog.assignment().map(GradeFiles::stem).orElse("Gossip Glomers");
        new Upload(Platform.MOODLE, grades, log).save(title, beside("-for-moodle.csv"), beside("-for-moodle.zip"));
        new Upload(Platform.CANVAS, grades, log).save(title, beside("-for-canvas.csv"), beside("-for-canvas.zip"));
        sheetWriter.accept(GradeSheet.of(grades, catalog.ids()));
        isUnfinished = false;
        if (!sheetSoFar.equals(sheet)) {
            sheetSoFar.toFile().delete();
        }
    }

    /** Grading one late submission must not cost the marks of the class. A spreadsheet may have changed the encoding. */
    private void keepEarlierSheetIfLongerThan(int rows) {
        try {
            int earlierRows = Files.readAllLines(sheet, ISO_8859_1).size() - 1;
            if (earlierRows > rows) {
                Path kept = Files.copy(sheet, firstFree("-earlier-"));
                log.accept("The earlier sheet had more learners, so it is kept as " + kept);
            }
        } catch (IOException e) {
            throw new UserError("cannot keep a copy of " + sheet + ": " + UserError.reason(e), ExitCodes.IO_ERROR);
        }
    }

    /** Returns the sheet's own path if nothing is there, and otherwise a numbered one beside it. */
    private Path firstFree(String label) {
        Path free = sheet;
        for (int number = 1; Files.exists(free, LinkOption.NOFOLLOW_LINKS); number++) {
            free = beside(label + number + ".csv");
        }
        return free;
    }

    private void saveFeedback(Grade grade) {
        if (!withSavedFeedback.contains(grade)) {
            grade.files().forEach((file, text) -> TextFiles.update(file, text.getBytes(UTF_8)));
            withSavedFeedback.add(grade);
        }
    }

    private Path beside(String suffix) {
        return sheet.resolveSibling(stem(sheet) + suffix);
    }

    private static String stem(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
    }

    @Override
    public synchronized void close() {
        if (isUnfinished && !isClosed) {
            log.accept("The grading did not finish. The marks so far are in " + sheetSoFar + ".");
            log.accept((sheetSoFar.equals(sheet) ? "" : sheet + " is unchanged. ") + "Run the command again.");
        }
        isClosed = true;
    }
}
