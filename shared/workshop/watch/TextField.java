package workshop.watch;

import java.util.function.Consumer;

/** A line of text that the learner types at the bottom of the terminal. */
final class TextField {
    private static final int MAX_LENGTH = 100;
    private static final String CURSOR = "█";

    private final String prompt;
    private final Consumer<String> answer;
    private final StringBuilder text = new StringBuilder();

    TextField(String prompt, Consumer<String> answer) {
        this.prompt = prompt;
        this.answer = answer;
    }

    /** Ignores a key that types nothing, such as the escape sequence of an arrow. */
    void type(String key) {
        if (text.length() < MAX_LENGTH && key.chars().noneMatch(Character::isISOControl)) {
            text.append(key);
        }
    }

    void erase() {
        if (!text.isEmpty()) {
            text.setLength(text.offsetByCodePoints(text.length(), -1));
        }
    }

    /** An empty field gives no answer. */
    void submit() {
        if (!text.toString().isBlank()) {
            answer.accept(text.toString().strip());
        }
    }

    String shown() {
        return prompt + " (Esc cancels): " + text + CURSOR;
    }
}
