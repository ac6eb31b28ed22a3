package workshop.watch;

import static java.util.stream.Collectors.joining;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import workshop.judge.Step;

/** Prints plain lines and reads one command per line: for a pipe, an IDE's console or a screen reader. */
final class PlainScreen implements Screen {
    private static final String COMMANDS = "Type a command and press Enter: "
            + Stream.of(Action.values())
                    .map(action -> action.key() + " " + action.word())
                    .collect(joining(", "))
            + ", or the id of an exercise.";

    private final Reader in;
    private final PrintWriter out;
    private final List<Line> result = new ArrayList<>();
    private Listener listener;
    private Step step = Step.COMPILE;
    private Optional<Header> header = Optional.empty();
    private Optional<Consumer<Boolean>> openQuestion = Optional.empty();
    private Optional<Consumer<String>> openPrompt = Optional.empty();

    PlainScreen(Reader in, PrintWriter out) {
        this.in = in;
        this.out = out;
    }

    @Override
    public void start(Listener listener, Executor session) {
        this.listener = listener;
        out.println(COMMANDS);
        Thread.ofPlatform().daemon().name("commands").start(() -> readCommands(session));
    }

    /** The end of the input does not end the session: saves still arrive. */
    private void readCommands(Executor session) {
        try (var lines = new BufferedReader(in)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String text = line.strip();
                session.execute(() -> onLine(text));
            }
        } catch (IOException e) {
            // Input that cannot be read is treated like input that has ended.
        }
    }

    private void onLine(String text) {
        Optional<Consumer<String>> prompt = openPrompt;
        openPrompt = Optional.empty();
        if (prompt.isEmpty()) {
            obey(text.toLowerCase(Locale.ROOT));
        } else if (text.isEmpty()) {
            print(List.of(Line.plain("Cancelled.")));
        } else {
            prompt.get().accept(text);
        }
    }

    private void obey(String command) {
        if (command.isEmpty()) {
            return;
        }
        Optional<Consumer<Boolean>> question = openQuestion;
        openQuestion = Optional.empty();
        Optional<Action> action = Action.named(command);
        if (question.isPresent() && command.matches("y|yes|n|no")) {
            question.get().accept(command.startsWith("y"));
        } else if (action.isPresent()) {
            listener.onAction(action.get());
        } else if (Character.isDigit(command.charAt(0))) {
            listener.onOpen(command);
        } else {
            print(List.of(Line.plain("There is no command \"" + command + "\". " + COMMANDS)));
        }
    }

    @Override
    public void showHeader(Header newHeader) {
        if (!header.equals(Optional.of(newHeader))) {
            String progress = newHeader.passed() + " of " + newHeader.total() + " passed";
            printSection(List.of(Line.plain("== " + newHeader.title() + " (" + progress + ")")));
        }
        header = Optional.of(newHeader);
    }

    @Override
    public void showChecklist(Checklist checklist) {
        // One line for each step that has passed. A line for every run would bury the verdict.
        if (checklist.current() != step && checklist.begun().contains(step)) {
            print(List.of(Line.plain("Passed: " + step.label())));
        }
        step = checklist.current();
    }

    @Override
    public void beginResult(List<Line> lines) {
        openQuestion = Optional.empty();
        result.clear();
        result.addAll(lines);
        printSection(lines);
        header.ifPresent(shown -> print(List.of(Line.plain("Judging " + shown.file()))));
    }

    @Override
    public void appendResult(List<Line> lines) {
        result.addAll(lines);
        print(lines);
    }

    @Override
    public void showResult() {
        printSection(result);
    }

    @Override
    public void showPage(List<Line> lines, int focus) {
        printSection(lines);
    }

    @Override
    public void showList(List<Choice> choices, int selected) {
        printSection(choices.stream().map(Choice::line).toList());
        print(List.of(Line.plain("Type an id to open that exercise.")));
    }

    @Override
    public void ask(String question, Consumer<Boolean> answer) {
        openQuestion = Optional.of(answer);
        printSection(List.of(Line.plain(question + " (y/n)")));
    }

    @Override
    public void askForText(String prompt, Consumer<String> answer) {
        openQuestion = Optional.empty();
        openPrompt = Optional.of(answer);
        printSection(List.of(Line.plain(prompt + " (an empty line cancels):")));
    }

    private void printSection(List<Line> lines) {
        out.println();
        print(lines);
    }

    private void print(List<Line> lines) {
        lines.forEach(line -> out.println(line.text()));
        if (out.checkError()) {
            listener.onAction(Action.QUIT); // The reader of the pipe has gone.
        }
    }

    @Override
    public void close() {
        out.flush();
    }
}
