package workshop.grading;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import workshop.PlatformName.Platform;

/** The files of one grading, which are all named after its sheet. */
record GradePaths(Path sheet) {
    Path feedback() {
        return beside("-feedback");
    }

    Path upload(Platform platform, String extension) {
        return beside("-for-" + platform.name().toLowerCase(Locale.ROOT) + extension);
    }

    /** Returns the feedback folder and the uploads, always in the same order. */
    List<Path> companions() {
        var paths = new ArrayList<>(List.of(feedback()));
        for (Platform platform : Platform.values()) {
            paths.addAll(List.of(upload(platform, ".csv"), upload(platform, ".zip")));
        }
        return paths;
    }

    boolean isFree() {
        return !exists(sheet) && companions().stream().noneMatch(GradePaths::exists);
    }

    /** Returns the first of {@code grades-LABEL-1.csv}, {@code grades-LABEL-2.csv} and so on that has no file yet. */
    GradePaths firstFree(String label) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> new GradePaths(beside("-" + label + "-" + number + ".csv")))
                .filter(GradePaths::isFree)
                .findFirst()
                .orElseThrow();
    }

    private Path beside(String suffix) {
        return sheet.resolveSibling(stem(sheet) + suffix);
    }

    static boolean exists(Path file) {
        return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
    }

    static String stem(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
    }
}
