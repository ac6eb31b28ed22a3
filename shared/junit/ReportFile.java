package junit;

import bench.report.html.HtmlReport;
import bench.report.html.ReportedRun;
import bench.support.UserError;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The HTML report of a failed test.
 *
 * @param path empty if it could not be written
 * @param line tells the reader of the failure where the report is, or why there is none
 */
record ReportFile(Optional<Path> path, String line) {
    /** Writes a report. It does not throw if that fails, because the test's own failure matters more. */
    static ReportFile write(ReportedRun run, Path folder, String name) {
        Path file = folder.resolve(name.replaceAll("[^\\w.-]", "_") + ".html").toAbsolutePath();
        try {
            Files.createDirectories(folder);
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
