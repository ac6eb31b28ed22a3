package workshop.watch;

import bench.process.Children;
import bench.process.Platform;
import java.io.IOError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp.Capability;
import workshop.watch.Keyboard.Control;
import workshop.watch.Keyboard.Key;
import workshop.watch.Keyboard.Typed;

/** Takes over the whole terminal and reads single keys. Closing it restores what the terminal showed before. */
final class TerminalScreen implements Screen {
    private static final Size FALLBACK_SIZE = Size.of(80, 24);

    private final Terminal terminal;
    private final Display display;
    private final Attributes originalAttributes;
    private Listener listener;
    private Size size = FALLBACK_SIZE;
    private boolean isClosed;

    private Header header = new Header("", "", 0, 1, false);
    private Checklist checklist = Checklist.START;
    private Viewport result = new Viewport(List.of());
    private Viewport inView = result;
    private List<Choice> choices = List.of(); // empty unless the list is in view
    private int selected;
    private Optional<Question> question = Optional.empty();
    private Optional<TextField> field = Optional.empty();

    private record Question(String text, Consumer<Boolean> answer) {}

    private TerminalScreen(Terminal terminal) {
        this.terminal = terminal;
        this.display = new Display(terminal, true);
        this.originalAttributes = terminal.getAttributes();
    }

    /** Returns nothing unless stdin and stdout are a terminal that can position its cursor. */
    static Optional<Screen> open() {
        if (System.console() == null || !System.console().isTerminal()) {
            return Optional.empty();
        }
        try {
            Terminal terminal = TerminalBuilder.builder()
                    .system(true)
                    .dumb(true)
                    .graphemeCluster(false)
                    .build();
            if (terminal.getStringCapability(Capability.cursor_address) != null) {
                return Optional.of(new TerminalScreen(terminal));
            }
            terminal.close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void start(Listener newListener, Executor session) {
        listener = newListener;
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::close));
        terminal.handle(Terminal.Signal.INT, _ -> session.execute(() -> onKey(Control.INTERRUPT)));
        terminal.handle(Terminal.Signal.QUIT, _ -> session.execute(() -> onKey(Control.INTERRUPT)));
        terminal.handle(Terminal.Signal.WINCH, _ -> session.execute(() -> onKey(Control.REDRAW)));
        takeTerminal();
        Thread.ofPlatform().daemon().name("keys").start(() -> readKeys(session));
    }

    private void takeTerminal() {
        terminal.enterRawMode();
        // Ctrl-C arrives as a key. As a signal it would reach the judge's worker too, and look like a crash.
        Attributes attributes = terminal.getAttributes();
        attributes.setLocalFlag(Attributes.LocalFlag.ISIG, false);
        terminal.setAttributes(attributes);
        terminal.puts(Capability.enter_ca_mode);
        terminal.puts(Capability.cursor_invisible);
        measure();
    }

    private void releaseTerminal() {
        terminal.puts(Capability.cursor_normal);
        terminal.puts(Capability.exit_ca_mode);
        terminal.flush();
        terminal.setAttributes(originalAttributes);
    }

    /** Stops the process group, as the terminal would for Ctrl-Z, and returns when the shell resumes it. */
    private void suspend() {
        if (!Platform.current().isUnix()) {
            return;
        }
        releaseTerminal();
        try {
            Children.run(new ProcessBuilder("sh", "-c", "kill -s TSTP 0"));
        } catch (IOException e) {
            // A system without sh has no job control either.
        }
        takeTerminal();
    }

    private void readKeys(Executor session) {
        var keyboard = new Keyboard(terminal.reader());
        while (true) {
            Key key = keyboard.read();
            session.execute(() -> onKey(key));
            if (key == Control.INTERRUPT) {
                return;
            }
        }
    }

    private void onKey(Key key) {
        if (field.isPresent()) {
            onKeyInField(field.get(), key);
        } else {
            onCommand(Keyboard.asCommand(key));
        }
        draw();
    }

    private void onKeyInField(TextField open, Key key) {
        switch (key) {
            case Typed(String text) -> open.type(text);
            case Control.ERASE -> open.erase();
            case Control.BACK -> field = Optional.empty();
            case Control.ENTER -> {
                field = Optional.empty();
                open.submit();
            }
            default -> onCommand(key);
        }
    }

    private void onCommand(Key key) {
        switch (key) {
            case Typed(String text) -> onTyped(text);
            case Control.UP -> move(-1);
            case Control.DOWN -> move(1);
            case Control.PAGE_UP -> move(1 - inView.height());
            case Control.PAGE_DOWN -> move(inView.height() - 1);
            case Control.HOME -> move(Integer.MIN_VALUE);
            case Control.END -> move(Integer.MAX_VALUE);
            case Control.ENTER -> onEnter();
            case Control.BACK, Control.ERASE -> onTyped(Action.RESULT.key());
            case Control.REDRAW -> measure();
            case Control.SUSPEND -> suspend();
            case Control.INTERRUPT -> listener.onAction(Action.QUIT);
        }
    }

    private void onTyped(String text) {
        Optional<Question> asked = question;
        question = Optional.empty();
        if (asked.isPresent() && text.matches("[ynYN]")) {
            asked.get().answer().accept(text.equalsIgnoreCase("y"));
        } else {
            Action.named(text).ifPresent(listener::onAction);
        }
    }

    private void onEnter() {
        if (choices.isEmpty()) {
            move(1);
        } else {
            listener.onOpen(choices.get(selected).id());
        }
    }

    private void move(int rows) {
        if (choices.isEmpty()) {
            inView.scroll(rows);
        } else {
            showList(choices, Math.clamp((long) selected + rows, 0, choices.size() - 1));
        }
    }

    @Override
    public void showHeader(Header newHeader) {
        header = newHeader;
        draw();
    }

    @Override
    public void showChecklist(Checklist newChecklist) {
        checklist = newChecklist;
        draw();
    }

    @Override
    public void beginResult(List<Line> lines) {
        question = Optional.empty();
        result = new Viewport(lines);
        showResult();
    }

    @Override
    public void appendResult(List<Line> lines) {
        result.append(lines);
        draw();
    }

    @Override
    public void showResult() {
        choices = List.of();
        inView = result;
        draw();
    }

    @Override
    public void showPage(List<Line> lines, int focus) {
        choices = List.of();
        cover(lines, focus);
    }

    @Override
    public void showList(List<Choice> newChoices, int newSelected) {
        choices = newChoices;
        selected = newSelected;
        var lines = new ArrayList<Line>();
        lines.add(Line.aside("Choose an exercise with the arrows, and open it with Enter."));
        for (int i = 0; i < choices.size(); i++) {
            Line line = choices.get(i).line();
            lines.add(i == selected ? Line.heading("> " + line.text()) : new Line(line.style(), "  " + line.text()));
        }
        cover(lines, Math.max(0, selected + 1 - inView.height() / 2));
    }

    private void cover(List<Line> lines, int focus) {
        inView = new Viewport(lines);
        layout().fit(inView);
        inView.focus(focus);
        draw();
    }

    @Override
    public void ask(String text, Consumer<Boolean> answer) {
        question = Optional.of(new Question(text, answer));
        draw();
    }

    @Override
    public void askForText(String prompt, Consumer<String> answer) {
        question = Optional.empty();
        field = Optional.of(new TextField(prompt, answer));
        draw();
    }

    private void measure() {
        Size reported = terminal.getSize();
        size = reported.getColumns() > 0 && reported.getRows() > 0 ? reported : FALLBACK_SIZE;
        display.resize(size);
        display.clear();
    }

    private Layout layout() {
        Optional<String> asked = field.map(TextField::shown).or(() -> question.map(open -> open.text() + " (y/n)"));
        return new Layout(size.getColumns(), size.getRows(), asked);
    }

    private synchronized void draw() {
        if (!isClosed) {
            display.update(new ArrayList<>(layout().render(header, inView, checklist)), 0);
        }
    }

    /** Also runs as a shutdown hook. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            releaseTerminal();
            terminal.close();
        } catch (IOException | IOError e) {
            // The terminal has gone, so there is nothing to restore.
        }
    }
}
