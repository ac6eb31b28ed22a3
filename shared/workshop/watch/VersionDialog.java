package workshop.watch;

import bench.support.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import workshop.KeptVersion;
import workshop.Snapshot;
import workshop.Workspace;
import workshop.exercise.Exercise;

/** Keeps the current version of an exercise under a name, and then shows the commands that measure versions. */
final class VersionDialog {
    private final Workspace workspace;
    private final Exercise exercise;
    private final Screen screen;

    VersionDialog(Workspace workspace, Exercise exercise, Screen screen) {
        this.workspace = workspace;
        this.exercise = exercise;
        this.screen = screen;
    }

    static Line offer() {
        return Line.aside(
                "Press " + Action.KEEP.key() + " to keep this version, and to compare, tune and write up designs.");
    }

    void open() {
        if (workspace.isForProgram()) {
            screen.showPage(List.of(Line.plain("Only a Java node can be kept here. Use Git for a program.")), 0);
            return;
        }
        Snapshot snapshot = Snapshot.of(workspace, exercise);
        Optional<KeptVersion> same = snapshot.keptAs();
        if (same.isPresent()) {
            showCommands("This version is already kept as ", same.get());
        } else {
            askForName(snapshot, "Name this version, such as with-cache");
        }
    }

    private void askForName(Snapshot snapshot, String prompt) {
        screen.askForText(prompt, typed -> {
            String name = typed.replaceAll("\\s+", "-");
            Optional<String> objection = snapshot.objectionTo(name);
            if (objection.isPresent()) {
                askForName(snapshot, objection.get() + " Type another name");
            } else {
                showCommands("Kept as ", snapshot.keep(name));
            }
        });
    }

    private void showCommands(String news, KeptVersion kept) {
        List<KeptVersion> versions = KeptVersion.allOf(workspace, exercise);
        String current = workspace.file(exercise).toString();
        var lines = new ArrayList<Line>();
        lines.add(Line.success(news + kept.name() + ": " + kept.file()));
        lines.add(Line.plain("Go on editing " + current + ". Each pass shows how the figures moved."));
        lines.add(Line.BLANK);
        lines.add(Line.heading("Measure your designs, in a second terminal"));
        int place = versions.indexOf(kept);
        KeptVersion before = place > 0 ? versions.get(place - 1) : kept;
        String comparison = place > 0 ? "Compare " : "After an edit, compare ";
        lines.add(Line.plain(comparison + before.name() + " with your current code:"));
        lines.add(command("score", "--compare", before.file() + "," + current));
        lines.add(Line.plain("Find the best value of your constant NAME, a number or a Duration:"));
        lines.add(command("score", current, "--sweep", "NAME"));
        lines.add(Line.plain("Start or refresh your write-up, with a table of all your versions:"));
        lines.add(command("score", "--notebook"));
        lines.add(Line.plain("Read it as a site, with your code and plots (needs a clone of the course):"));
        lines.add(command("book", "--notebook", "--open"));
        lines.add(Line.BLANK);
        lines.add(Line.aside("Press " + Action.RESULT.key() + " to go back to the result."));
        screen.showPage(lines, 0);
    }

    private Line command(String... words) {
        return Line.aside("  " + workspace.launcher() + " " + Shell.line(List.of(words)));
    }
}
