package tools.lint;

import com.puppycrawl.tools.checkstyle.Checker;
import com.puppycrawl.tools.checkstyle.ConfigurationLoader;
import com.puppycrawl.tools.checkstyle.PropertiesExpander;
import com.puppycrawl.tools.checkstyle.api.AuditEvent;
import com.puppycrawl.tools.checkstyle.api.AuditListener;
import com.puppycrawl.tools.checkstyle.api.CheckstyleException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** Runs Checkstyle with the rules in {@code config/checkstyle.xml}, and collects its findings. */
final class StyleCheck implements AuditListener {
    private static final String RULES = "config/checkstyle.xml";

    private final List<Problem> problems = new ArrayList<>();

    private StyleCheck() {}

    static List<Problem> run(Path root, List<Path> files) throws LintException {
        var rules = root.resolve(RULES);
        var listener = new StyleCheck();
        var checker = new Checker();
        try {
            checker.setModuleClassLoader(Checker.class.getClassLoader());
            checker.configure(
                    ConfigurationLoader.loadConfiguration(rules.toString(), new PropertiesExpander(new Properties())));
            checker.addListener(listener);
            checker.process(files.stream().map(Path::toFile).toList());
        } catch (CheckstyleException e) {
            throw new LintException("Checkstyle cannot run with " + rules + ": " + e.getMessage());
        } finally {
            checker.destroy();
        }
        return listener.problems;
    }

    @Override
    public void addError(AuditEvent event) {
        var rule = event.getSourceName().replaceFirst(".*\\.", "").replaceFirst("Check$", "");
        // The message of a syntax error continues with the parser's stack trace.
        var message = event.getMessage().lines().findFirst().orElse("");
        problems.add(new Problem(Path.of(event.getFileName()), event.getLine(), message, rule));
    }

    @Override
    public void addException(AuditEvent event, Throwable thrown) {
        problems.add(new Problem(Path.of(event.getFileName()), 1, thrown.toString(), "Checkstyle"));
    }

    @Override
    public void auditStarted(AuditEvent event) {}

    @Override
    public void auditFinished(AuditEvent event) {}

    @Override
    public void fileStarted(AuditEvent event) {}

    @Override
    public void fileFinished(AuditEvent event) {}
}
