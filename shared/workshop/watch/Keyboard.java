package workshop.watch;

import java.io.IOException;
import java.util.Map;
import org.jline.utils.NonBlockingReader;

/** Turns the characters and escape sequences that a terminal sends into key presses. */
final class Keyboard {
    private static final char ESCAPE = '\033';

    /** A terminal sends the rest of an escape sequence at once. If nothing follows, the key was Escape itself. */
    private static final long SEQUENCE_TIMEOUT_MILLIS = 50;

    private static final long IDLE_TIMEOUT_MILLIS = 200;

    sealed interface Key {}

    record Typed(String text) implements Key {}

    enum Control implements Key {
        UP,
        DOWN,
        PAGE_UP,
        PAGE_DOWN,
        HOME,
        END,
        ENTER,
        BACK,
        ERASE,
        REDRAW,
        SUSPEND,
        /** Ctrl-C, Ctrl-D, or the end of the input. */
        INTERRUPT
    }

    private static final Map<String, Control> CONTROLS = Map.ofEntries(
            Map.entry("\033[A", Control.UP),
            Map.entry("\033[B", Control.DOWN),
            Map.entry("\033[5~", Control.PAGE_UP),
            Map.entry("\033[6~", Control.PAGE_DOWN),
            Map.entry("\033[H", Control.HOME),
            Map.entry("\033[1~", Control.HOME),
            Map.entry("\033[F", Control.END),
            Map.entry("\033[4~", Control.END),
            Map.entry("\r", Control.ENTER),
            Map.entry("\n", Control.ENTER),
            Map.entry("\033", Control.BACK),
            Map.entry("\177", Control.ERASE),
            Map.entry("\b", Control.ERASE),
            Map.entry("\014", Control.REDRAW),
            Map.entry("\032", Control.SUSPEND),
            Map.entry("\003", Control.INTERRUPT),
            Map.entry("\004", Control.INTERRUPT));

    private static final Map<Key, Key> PAGER_KEYS = Map.of(
            new Typed("k"), Control.UP,
            new Typed("j"), Control.DOWN,
            new Typed("b"), Control.PAGE_UP,
            new Typed(" "), Control.PAGE_DOWN);

    private final NonBlockingReader reader;

    Keyboard(NonBlockingReader reader) {
        this.reader = reader;
    }

    /** Returns what a key means while no text is being typed: some letters scroll, as in a pager. */
    static Key asCommand(Key key) {
        return PAGER_KEYS.getOrDefault(key, key);
    }

    /** Waits for the next key press. */
    Key read() {
        try {
            int first = awaitCharacter();
            if (first < 0) {
                return Control.INTERRUPT;
            }
            String text = first == ESCAPE ? readSequence() : Character.toString(first);
            return CONTROLS.containsKey(text) ? CONTROLS.get(text) : new Typed(text);
        } catch (IOException e) {
            return Control.INTERRUPT;
        }
    }

    /** A read without a timeout holds JLine's lock, so closing the terminal would wait for one more key. */
    private int awaitCharacter() throws IOException {
        int character;
        do {
            character = reader.read(IDLE_TIMEOUT_MILLIS);
        } while (character == NonBlockingReader.READ_EXPIRED);
        return character;
    }

    /** Reads up to the sequence's final character. Terminals send arrows as ESC [ A or as ESC O A. */
    private String readSequence() throws IOException {
        int introducer = reader.peek(SEQUENCE_TIMEOUT_MILLIS);
        if (introducer != '[' && introducer != 'O') {
            return String.valueOf(ESCAPE);
        }
        reader.read();
        var sequence = new StringBuilder().append(ESCAPE).append('[');
        int next;
        do {
            next = reader.read(SEQUENCE_TIMEOUT_MILLIS);
            sequence.append((char) next);
        } while (next >= 0 && next < '@');
        return sequence.toString();
    }
}
