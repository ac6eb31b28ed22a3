package workshop.grading;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import workshop.PlatformName;
import workshop.exercise.Catalog;
import workshop.grading.Downloads.HandIn;

/** In any download, every learner has one row, and each of their Java files is graded or named. */
class DownloadPropertyTest {
    private static final int CLASSES = 9;
    private static final List<String> WORDS = List.of("Ada", "team", "b2", "1", "7", "12", "2026");
    private static final List<String> JOINS = List.of("_", "_", "-", " ");
    private static final List<String> SLUGS = List.of("week1_2026_10_12", "ds_26_1_a", "hw-1");
    private static final List<String> FILES =
            List.of("Stage1.java", "Echo.java", "2_Stage1.java", "my_1_2_try.java", "20261012_Echo.java");

    enum Layout {
        MOODLE_FOLDERS,
        MOODLE_FILES,
        CANVAS,
        CLASSROOM
    }

    private record Learner(String name, String id, Set<String> files) {}

    @TempDir
    private Path temp;

    private final Random random = new Random(1);
    private int nextFileId = 905_001;

    @ParameterizedTest
    @EnumSource
    void everyLearnerAndEveryFileIsAccountedFor(Layout layout) throws IOException {
        Path assignment = Files.writeString(temp.resolve("week.toml"), "version = 1\n[[exercise]]\nid = \"1\"");
        Catalog catalog = Catalog.read(Path.of("")).withAssignment(assignment);
        for (int number = 0; number < CLASSES; number++) {
            String slug = any(SLUGS);
            List<Learner> learners = randomClass(layout);
            Map<String, byte[]> entries = entries(layout, slug, learners);
            Path place = Files.createTempDirectory(temp, "class");
            try (var archives = new Archives(temp)) {
                var found = new ArrayList<Learner>();
                for (HandIn handIn : Downloads.split(handOver(entries, place.resolve(slug), number), archives)) {
                    found.add(accountedFor(handIn, archives, catalog));
                }
                assertEquals(Set.copyOf(learners), Set.copyOf(found), entries.keySet()::toString);
                assertEquals(learners.size(), found.size());
            }
        }
    }

    private Learner accountedFor(HandIn handIn, Archives archives, Catalog catalog) throws IOException {
        var copy =
                new WorkingCopy(Files.createTempDirectory(temp, "copy"), handIn.files(), archives, catalog, Map.of());
        var files = new HashSet<String>();
        for (Entry file : archives.expand(handIn.files())) {
            boolean isGraded = file.equals(copy.answer(catalog.exercises().getFirst()));
            assertTrue(isGraded || String.join(" ", copy.notes()).contains(" " + file.path()), file::path);
            files.add(file.path());
        }
        String id = handIn.platformNames().stream()
                .map(PlatformName::id)
                .findFirst()
                .orElse("");
        return new Learner(handIn.name(), id, files);
    }

    private List<Learner> randomClass(Layout layout) {
        boolean isClassroom = layout == Layout.CLASSROOM;
        return Stream.generate(() -> any(WORDS) + any(JOINS) + any(WORDS) + any(List.of("", "_3", "-x", "_4_y")))
                .map(name -> written(layout, name))
                .distinct()
                .limit(5)
                .map(name -> new Learner(
                        name,
                        isClassroom ? "" : String.valueOf(random.nextInt(10_000, 90_000)),
                        randomFiles(isClassroom ? 0 : 1)))
                .toList();
    }

    private Set<String> randomFiles(int min) {
        return Set.copyOf(
                Stream.generate(() -> any(FILES)).limit(random.nextInt(min, 4)).toList());
    }

    private static String written(Layout layout, String name) {
        return switch (layout) {
            case MOODLE_FOLDERS, MOODLE_FILES -> name.replace('_', ' ');
            case CANVAS ->
                name.replaceAll("_(\\d+)_", "$1").replaceAll("\\W", "").toLowerCase(Locale.ROOT);
            case CLASSROOM -> name.replace(' ', '-');
        };
    }

    private Map<String, byte[]> entries(Layout layout, String slug, List<Learner> learners) {
        var entries = new TreeMap<String, byte[]>();
        for (Learner learner : learners) {
            String prefix = switch (layout) {
                case MOODLE_FOLDERS -> learner.name() + "_" + learner.id() + "_assignsubmission_file/";
                case MOODLE_FILES -> learner.name() + "_" + learner.id() + "_assignsubmission_file_";
                case CANVAS -> learner.name() + any(List.of("_", "_", "_LATE_")) + learner.id() + "_";
                case CLASSROOM -> slug + "-submissions/" + slug + "-" + learner.name() + "/";
            };
            if (layout == Layout.CLASSROOM) {
                entries.put(prefix + ".git/HEAD", new byte[0]);
            }
            for (String file : learner.files().stream().sorted().toList()) {
                nextFileId++;
                String path = prefix + (layout == Layout.CANVAS ? nextFileId + "_" : "") + file;
                entries.put(path, ("class Work" + nextFileId + " {}").getBytes(UTF_8));
            }
        }
        return entries;
    }

    /** The classes take turns: a zip, the unpacked folder, and the parts of that folder. */
    private static List<Path> handOver(Map<String, byte[]> entries, Path folder, int number) throws IOException {
        if (number % 3 == 0) {
            return List.of(Files.write(Path.of(folder + ".zip"), Upload.zip(entries)));
        }
        for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
            Files.createDirectories(folder.resolve(entry.getKey()).getParent());
            Files.write(folder.resolve(entry.getKey()), entry.getValue());
        }
        try (Stream<Path> parts = Files.list(folder)) {
            return number % 3 == 1 ? List.of(folder) : parts.toList();
        }
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
