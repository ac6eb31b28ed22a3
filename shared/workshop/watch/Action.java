package workshop.watch;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the learner can ask for, by a key on a terminal or by a word without one. */
enum Action {
    RESULT('r', "result"),
    TASK('t', "task"),
    HINT('h', "hint"),
    EXPLAIN('e', "explain"),
    LOG('o', "log"),
    REPORT('p', "report"),
    WRITE_TEST('w', "write-test"),
    CLUSTER('c', "cluster"),
    KEEP('v', "keep"),
    NEXT('n', "next"),
    LIST('l', "list"),
    SOLUTION('s', "solution"),
    QUIT('q', "quit");

    private final char key;
    private final String word;

    Action(char key, String word) {
        this.key = key;
        this.word = word;
    }

    /** Finds the action with this key or word. */
    static Optional<Action> named(String name) {
        return Stream.of(values())
                .filter(action -> name.equals(action.key()) || name.equals(action.word))
                .findFirst();
    }

    /** The footer has room for one row on 80 columns, so the verdict offers the other keys. */
    static List<Action> inFooter() {
        return Stream.of(values())
                .filter(action -> action != WRITE_TEST && action != CLUSTER && action != KEEP)
                .toList();
    }

    String key() {
        return String.valueOf(key);
    }

    String word() {
        return word;
    }
}
