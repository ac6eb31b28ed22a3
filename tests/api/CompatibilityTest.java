package api;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What users may rely on changes only on purpose: the code has exactly what {@code config/api} lists. */
class CompatibilityTest {
    private static final Path SIGNATURES = Path.of("config/api/signatures.txt");
    private static final Path NAMES = Path.of("config/api/names.txt");
    private static final boolean REWRITES_LISTS = System.getenv("WRITE_API") != null;
    private static final String REWRITE = "WRITE_API=1 ./jbang test CompatibilityTest";
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (" + JavaApi.OUR_TYPE + ");");
    private static final Pattern WILDCARD = Pattern.compile("(?m)^import (node|kv)\\.\\*;");
    private static final Pattern TYPE_NAME = Pattern.compile("(?<![.\\w])[A-Z]\\w*");

    /** {@code GroupNode} extends these solutions, so what it inherits from them is public too. */
    private static final List<Path> RAFT_SOLUTIONS = Stream.of(
                    "8a",
                    "8b",
                    "8c",
                    "8d",
                    "raft/CommandHandlers",
                    "raft/LogSizes",
                    "raft/OldSnapshots",
                    "raft/QuorumCheck",
                    "raft/SnapshotTransfers",
                    "raft/StateParts",
                    "raft/Timeouts")
            .map(stage -> Path.of("challenges", stage + ".java"))
            .toList();

    @Test
    void javaSignaturesSurvive() throws IOException {
        ApiList current = JavaApi.of(ListedType.all(), RAFT_SOLUTIONS, System.getProperty("java.class.path"));

        List<String> addedToNode = current.missingFrom(ApiList.read(SIGNATURES)).stream()
                .filter(entry -> entry.startsWith("shared/node/Node.java Node: "))
                .toList();
        assertNone(addedToNode, "A new member of Node can clash with a learner's own. Put these in another class:");
        assertMatches(SIGNATURES, current);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tests/api/saved", "tests/twophase", "tests/lease", "challenges/exercises"})
    void usersProgramsImportOnlyPublicTypes(Path folder) throws IOException {
        var imported = new TreeSet<String>();
        try (var files = Files.newDirectoryStream(folder, "*.{java,txt}")) {
            for (Path file : files) {
                imported.addAll(importedTypes(Files.readString(file)));
            }
        }
        assertFalse(imported.isEmpty());
        ListedType.all().forEach(type -> imported.remove(type.qualifiedName()));

        assertNone(List.copyOf(imported), folder + " imports these, so docs/testing.adoc must list them as public:");
    }

    /** A wildcard counts for each type of its package that the code names and does not declare itself. */
    private static List<String> importedTypes(String source) {
        List<String> wildcards =
                WILDCARD.matcher(source).results().map(match -> match.group(1)).toList();
        Stream<String> byWildcard = TYPE_NAME
                .matcher(source.replaceAll("(?s)/\\*\\*.*?\\*/|//[^\\n]*", ""))
                .results()
                .map(MatchResult::group)
                .distinct()
                .filter(name -> !source.matches("(?s).*\\b(class|record|interface|enum) " + name + "\\b.*"))
                .flatMap(name -> wildcards.stream()
                        .filter(folder -> Files.exists(Path.of("shared", folder, name + ".java")))
                        .map(folder -> folder + "." + name));
        return Stream.concat(IMPORT.matcher(source).results().map(match -> match.group(1)), byWildcard)
                .toList();
    }

    @Test
    void namesSurvive() throws IOException, ReflectiveOperationException {
        assertMatches(NAMES, PublicNames.all());
    }

    private static void assertMatches(Path file, ApiList current) throws IOException {
        ApiList promised = ApiList.read(file);
        List<String> removed = promised.missingFrom(current);
        if (REWRITES_LISTS) {
            removed.forEach(entry -> System.out.println("no longer promised: " + entry));
            current.write(file);
        } else {
            assertNone(
                    removed, file + " promises these, but they changed or are gone. Restore them, or run " + REWRITE);
            assertNone(current.missingFrom(promised), "These are new. Make them internal, or run " + REWRITE);
        }
    }

    private static void assertNone(List<String> entries, String problem) {
        if (!entries.isEmpty()) {
            fail(problem + "\n" + String.join("\n", entries).indent(2));
        }
    }
}
