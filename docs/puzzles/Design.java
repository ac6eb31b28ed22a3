package puzzles;

import java.util.List;
import java.util.Optional;

/** A node that the reader attacks, and what the page says about it. Each wrong design is a level. */
final class Design {
    enum Kind {
        FIRST_ATTEMPT,
        TEMPTING_REPAIR,
        SOLUTION
    }

    final Kind kind;
    final String title;

    /** From the repository's top folder. */
    final String file;

    List<String> blocks = List.of();
    List<String> changedBlocks = List.of();
    String hint = "";
    String explanation = "";
    String spoiledExercise = "";
    Optional<String> level = Optional.empty();

    Design(Kind kind, String title, String file) {
        this.kind = kind;
        this.title = title;
        this.file = file;
    }

    /** Chooses the code beside the picture. Each text begins a statement or a method, as {@link Excerpt} describes. */
    Design code(String... beginnings) {
        blocks = List.of(beginnings);
        return this;
    }

    /** Chooses the code that stands for this repair among the others. */
    Design change(String... beginnings) {
        changedBlocks = List.of(beginnings);
        return this;
    }

    /** Names a tempting repair in the list of levels. The name must give away neither the repair nor the attack. */
    Design level(String name) {
        level = Optional.of(name);
        return this;
    }

    Design hint(String sentence) {
        hint = sentence;
        return this;
    }

    /** Says which line is at fault, or why the solution withstands the attack. */
    Design explain(String sentences) {
        explanation = sentences;
        return this;
    }

    /** Warns the reader that this design shows the bug of a find-the-bug exercise, or its fix. */
    Design givesAway(String exercise) {
        spoiledExercise = exercise;
        return this;
    }
}
