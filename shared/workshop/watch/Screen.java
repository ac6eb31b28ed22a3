package workshop.watch;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Where a {@link WatchSession} shows its output and gets its input. The result of the last save grows as the judge
 * reports. A page, such as a hint, covers it until the learner goes back or saves again.
 */
interface Screen extends AutoCloseable {
    interface Listener {
        void onAction(Action action);

        /** The learner has asked for another exercise. There may be none with this id. */
        void onOpen(String id);
    }

    /**
     * @param passed how many of the {@code total} exercises have passed
     * @param canKeep whether the learner can keep a version of the file
     */
    record Header(String title, String file, int passed, int total, boolean canKeep) {}

    /** One exercise in the list. */
    record Choice(String id, Line line) {}

    /**
     * Begins to read input.
     *
     * @param session the thread on which to call the listener, and which calls all methods but {@link #close}
     */
    void start(Listener listener, Executor session);

    void showHeader(Header header);

    void showChecklist(Checklist checklist);

    /** Replaces the result, and shows it. */
    void beginResult(List<Line> lines);

    void appendResult(List<Line> lines);

    /** Goes back from a page to the result. */
    void showResult();

    /** @param focus the index of a line that must be in view */
    void showPage(List<Line> lines, int focus);

    void showList(List<Choice> choices, int selected);

    /** Asks a yes-or-no question. Any other input withdraws it, and {@code answer} is not called. */
    void ask(String question, Consumer<Boolean> answer);

    /** Asks for a line of text. A save does not withdraw the question. If the learner cancels, there is no answer. */
    void askForText(String prompt, Consumer<String> answer);

    @Override
    void close();
}
