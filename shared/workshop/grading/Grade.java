package workshop.grading;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import workshop.PlatformName;
import workshop.WorkspaceReport;

/**
 * One learner's result.
 *
 * @param platformNames what Moodle or Canvas has called the learner's files or folders
 * @param code for each judged exercise that is no copy of a published file, its code without comments and layout
 * @param files the learner's page and the copies that replay commands name, which are yet to be written
 */
public record Grade(
        WorkspaceReport report,
        List<PlatformName> platformNames,
        Map<String, String> code,
        FeedbackPage page,
        Map<Path, String> files) {
    String platformId() {
        return platformNames.isEmpty() ? "" : platformNames.getFirst().id();
    }

    /** Tells apart two learners of one name, if the platform does. */
    String label() {
        return platformId().isEmpty() ? report.name() : report.name() + " (" + platformId() + ")";
    }
}
