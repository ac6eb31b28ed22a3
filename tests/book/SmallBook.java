package book;

import bench.run.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import score.plot.PictureStyle;
import site.Course;

/** A book of one chapter. */
final class SmallBook {
    private SmallBook() {}

    /**
     * @param folder where it goes
     * @param line the third one of the chapter
     */
    static Path in(Path folder, String line) throws IOException {
        Files.createDirectories(folder.resolve("challenges"));
        Files.createDirectories(folder.resolve("docs"));
        if (line.contains("a.svg")) Files.writeString(folder.resolve("docs/a.svg"), "<svg></svg>");
        Files.writeString(folder.resolve("docs/index.adoc"), "= The course\n\nA page.\n");
        Files.writeString(folder.resolve("challenges/1.adoc"), "= 1: Echo\n\n" + line + "\n\n== Idea\n\nNone.\n");
        Files.writeString(
                folder.resolve("challenges/1.java"), "// tag::a[]\nint a;\n// end::a[]\n// tag::b[]\nint b;\n");
        for (var stage : Stage.ALL) {
            var answer = folder.resolve("challenges/" + stage.id() + ".java");
            if (Files.notExists(answer)) Files.createFile(answer);
        }
        Files.writeString(folder.resolve("challenges/" + Course.CAPSTONE + ".java"), "");
        Files.createDirectories(folder.resolve("docs/theme"));
        for (var file : List.of(
                "pictures.css",
                "book.css",
                "book.js",
                "knob.js",
                "questions.js",
                "search.js",
                "slides.js",
                "slides.css")) Files.createFile(folder.resolve("docs/theme").resolve(file));
        Files.createDirectories(folder.resolve(PictureStyle.PALETTE).getParent());
        Files.createFile(folder.resolve(PictureStyle.PALETTE));
        return folder;
    }

    /** Adds scores for stage 1 and its variants {@code two-words} and {@code other}. */
    static void addScores(Path root) throws IOException {
        Path variants = Files.createDirectories(root.resolve("challenges/variants"));
        Files.writeString(variants.resolve("1-two-words.java"), "// idea: A short label\n");
        Path scores = Files.createDirectories(root.resolve("docs/measured/score"));
        Files.writeString(scores.resolve("1.json"), """
            {"seeds": 3, "stages": [{"rows": [
              {"name": "1", "verdict": "pass", "problem": "", "bound_per_op": 0.4, "code_lines": 10,
               "cost": {"server_msgs_per_op": {"mean": 1.234},
                        "stable_latency_ms": {"max": 447.6}, "ok_fraction": 0.995},
               "origin": {"by_seed": {"server_msgs_per_op": [1.234], "median_latency_ms": [200],
                                      "max_latency_ms": [447.6], "ok_percent": [99.5], "ops": [200]}}},
              {"name": "1-other", "verdict": "pass", "problem": "", "cost": {"server_msgs_per_op": {"mean": 9}},
               "origin": {"by_seed": {"server_msgs_per_op": [9]}}},
              {"name": "1-two-words", "verdict": "fail", "problem": "lost", "code_lines": 20,
               "cost": {"server_msgs_per_op": {"mean": 0.0294},
                        "stable_latency_ms": {"max": 600}, "ok_fraction": 1},
               "origin": {"by_seed": {"server_msgs_per_op": [0.0294], "median_latency_ms": [300],
                                      "max_latency_ms": [600], "ok_percent": [100], "ops": [200]}}}]}]}
            """);
    }
}
