package book;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every type and method that a page names between backticks exists. */
class PageNamesTest {
    private static final Pattern CODE = Pattern.compile("`([^`\n]+)`");
    private static final Pattern JAVA_LISTING =
            Pattern.compile("^\\[source,java]\n----\n(.*?)^----$", Pattern.MULTILINE | Pattern.DOTALL);

    /** Leaves out paths, file names and options. */
    private static final Pattern NOT_JAVA = Pattern.compile("/|(^|=)-|\\.(java|adoc|json|xml|txt)\\b");

    private static final Pattern QUALIFIED = Pattern.compile("\\b([A-Z]\\w*)\\.(\\w+)");

    /** A name such as {@code Node} or {@code runFor}, or any word that is called, such as {@code sync()}. */
    private static final Pattern NAME = Pattern.compile("\\b(?:[A-Z][a-z]\\w*|[a-z]+[A-Z]\\w*|[a-z]+(?=\\())");

    /** The workshop generates these classes. */
    private static final Pattern EXERCISE_CLASS = Pattern.compile("(Stage|Outbox)\\d[a-e]?(Bug)?");

    /** Names from other people's code that ours does not use. The cluster view recognises this one in a node. */
    private static final Set<String> FOREIGN =
            Set.of("Invalid", "snapshotIndex", "candidateId", "NAME_101_assignsubmission_file");

    private static SourceNames sources;

    @BeforeAll
    static void readSources() throws IOException {
        sources = new SourceNames();
    }

    @Test
    void thePagesNameOnlyWhatExists() throws IOException {
        var problems = new ArrayList<String>();
        for (Path page : pages()) {
            unknownNames(Files.readString(page)).forEach(name -> problems.add(page + ": " + name));
        }
        assertEquals(List.of(), problems, "correct these names, or add them to FOREIGN if they are not ours");
    }

    @ParameterizedTest
    @CsvSource({
        "Override `Workload.mayAffect`., Workload.mayAffect",
        "`mayAffect`:: Whether it matters., mayAffect",
        "A method of another type: `Workload.runFor`., Workload.runFor",
        "Call `cluster.explode(id)`., explode",
        "Extend `AbstractWorkload`., AbstractWorkload"
    })
    void aNameThatDoesNotExistIsFound(String page, String name) {
        assertEquals(name, unknownNames(page).getFirst());
    }

    @Test
    void inheritedMembersAndAPagesOwnExamplesExist() {
        String page = """
            `Client.rpc` and `Workload.simplify` are ours, and `ExampleOnThisPage` is below.

            [source,java]
            ----
            record ExampleOnThisPage() {}
            ----
            """;
        assertEquals(List.of(), unknownNames(page));
    }

    private static List<Path> pages() throws IOException {
        var pages = new ArrayList<>(List.of(Path.of("README.adoc")));
        for (String folder : List.of("challenges", "docs")) {
            try (Stream<Path> files = Files.list(Path.of(folder))) {
                files.filter(file -> file.toString().endsWith(".adoc")).sorted().forEach(pages::add);
            }
        }
        return pages;
    }

    private static List<String> unknownNames(String page) {
        var known = new HashSet<>(FOREIGN);
        for (MatchResult listing : matches(JAVA_LISTING, page)) {
            known.addAll(SourceNames.identifiersIn(listing.group(1)));
        }
        return matches(CODE, page).stream()
                .map(span -> span.group(1))
                .filter(code -> !NOT_JAVA.matcher(code).find())
                .flatMap(code -> Stream.concat(unknownMembers(code), unknownWords(code)))
                .filter(name -> !known.contains(name))
                .distinct()
                .toList();
    }

    private static Stream<String> unknownMembers(String code) {
        return matches(QUALIFIED, code).stream()
                .filter(name -> sources.declaresType(name.group(1)))
                .filter(name -> !name.group(2).equals("class"))
                .filter(name -> !sources.hasMember(name.group(1), name.group(2)))
                .map(MatchResult::group);
    }

    private static Stream<String> unknownWords(String code) {
        return matches(NAME, code).stream()
                .map(MatchResult::group)
                .filter(name -> !sources.contains(name))
                .filter(name -> !EXERCISE_CLASS.matcher(name).matches());
    }

    private static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}
