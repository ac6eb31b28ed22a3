package junit;

import bench.report.html.HtmlReport;
import bench.report.html.ReportedRun;
import bench.support.UserError;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The HTML report of a failed test.
 *
 * @param path empty if it could not be written
 * @param line tells the reader of the failure where the report is, or why there is none
 */
record ReportFile(Optional<Path> path, String line) {
    /** The reports of this JVM, in lower case because some file systems ignore case. */
    private static final Set<String> TAKEN = new HashSet<>();

    /**
     * Writes a report. It replaces one that an earlier test run has left, but never one of this run: if a method fails
     * several times with the same seed, as a parameterized test can, the later names end in {@code -2}, {@code -3} and
     * so on. It does not throw if writing fails, because the test's own failure matters more.
     */
    static ReportFile write(ReportedRun run, Path folder, String name) {
        return writeTo(claim(folder.toAbsolutePath(), name.replaceAll("[^\\w.-]", "_")), run);
    }

    /** Replaces this report with a more detailed one of the same failure. */
    void replaceWith(ReportedRun run) {
        path.ifPresent(file -> writeTo(file, run));
    }

    private static synchronized Path claim(Path folder, String name) {
        for (int number = 1; ; number++) {
            Path file = folder.resolve(name + (number == 1 ? "" : "-" + number) + ".html");
            boolean wasFree = TAKEN.add(file.normalize().toString().toLowerCase(Locale.ROOT));
            if (wasFree) {
                return file;
            }
        }
    }

    private static ReportFile writeTo(Path file, ReportedRun run) {
        try {
            Files.createDirectories(file.getParent());
            try (OutputStream out = Files.newOutputStream(file)) {
                HtmlReport.write(run, out);
            }
            return new ReportFile(Optional.of(file), "  Report: " + file.toUri());
        } catch (IOException e) {
            String advice = "Name a writable folder with -D" + Settings.REPORTS + "=DIR.";
            return new ReportFile(Optional.empty(), "  No report: " + UserError.reason(e) + ". " + advice);
        }
    }
}
