package workshop.watch;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import workshop.Workspace;
import workshop.exercise.Exercise;
import workshop.judge.Step;
import workshop.judge.WarmJudge;

/** Plays the learner in a real {@link WatchSession}, and measures the time from saving a file to seeing its verdict. */
public final class SaveTimer implements AutoCloseable {
    private final Workspace workspace;
    private final WarmJudge judge = new WarmJudge();
    private final CompletableFuture<Consumer<Consumer<Screen.Listener>>> keyboard = new CompletableFuture<>();
    private final BlockingQueue<Checklist> verdicts = new LinkedBlockingQueue<>();

    /** @param step the step that decided the verdict */
    public record Timing(Duration duration, boolean passed, Step step) {}

    /** Starts a session, and waits for the verdict on the exercise that it opens. */
    public SaveTimer(Workspace workspace) throws InterruptedException {
        this.workspace = workspace;
        var session = new WatchSession(workspace, new JavaSolutions(workspace, judge), new VerdictsOnly());
        Thread.ofPlatform().daemon().name("watch").start(() -> {
            try {
                session.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        verdicts.take();
    }

    /** Opens an exercise, and waits for the verdict on its file as it is. */
    public void open(Exercise exercise) throws InterruptedException {
        keyboard.join().accept(listener -> listener.onOpen(exercise.id()));
        verdicts.take();
    }

    /** Saves {@code text} as the open exercise's file, and waits for the verdict. */
    public Timing save(Exercise exercise, String text) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        Files.writeString(workspace.file(exercise), text);
        Checklist verdict = verdicts.take();
        Duration duration = Duration.ofNanos(System.nanoTime() - startNanos);
        return new Timing(duration, verdict.state() == Checklist.State.PASSED, verdict.current());
    }

    @Override
    public void close() {
        keyboard.join().accept(listener -> listener.onAction(Action.QUIT));
        judge.close();
    }

    /** Records each verdict as it arrives, and discards all other output. */
    private final class VerdictsOnly implements Screen {
        private Checklist.State state = Checklist.State.RUNNING;

        @Override
        public void start(Listener listener, Executor session) {
            keyboard.complete(input -> session.execute(() -> input.accept(listener)));
        }

        @Override
        public void showChecklist(Checklist checklist) {
            if (state == Checklist.State.RUNNING && checklist.state() != Checklist.State.RUNNING) {
                verdicts.add(checklist);
            }
            state = checklist.state();
        }

        @Override
        public void showHeader(Header header) {}

        @Override
        public void beginResult(List<Line> lines) {}

        @Override
        public void appendResult(List<Line> lines) {}

        @Override
        public void showResult() {}

        @Override
        public void showPage(List<Line> lines, int focus) {}

        @Override
        public void showList(List<Choice> choices, int selected) {}

        @Override
        public void ask(String question, Consumer<Boolean> answer) {}

        @Override
        public void askForText(String prompt, Consumer<String> answer) {}

        @Override
        public void close() {}
    }
}
