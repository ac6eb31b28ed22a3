package bench.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's classes are loaded once, unless its sources change or its static fields can hold state. */
class ClassReuseTest {
    @Test
    void aChangedCompanionIsCompiledAgain(@TempDir Path folder) throws IOException, SourceProblem {
        var source = new NodeSource(folder.resolve("A.java"), """
            //SOURCES Part.java
            class A extends node.Node { public String toString() { return Part.NAME; } }
            """);
        for (String name : List.of("old", "new")) {
            Files.writeString(folder.resolve("Part.java"), "interface Part { String NAME = \"" + name + "\"; }");

            assertEquals(name, source.load().get().toString());
            assertSame(source.load(), source.load());
        }
    }

    @Test
    void theCacheDropsTheLeastRecentlyUsedNode() throws SourceProblem {
        var cache = new SourceCache<StringBuilder>(2);
        var built = new StringBuilder();
        for (String text : List.of("a", "b", "a", "c", "a", "b")) {
            cache.get(List.of(new NodeSource(Path.of("A.java"), text)), () -> built.append(text));
        }
        assertEquals("abcb", built.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | static final Object X = Comparator.comparing(String::length).reversed();
        true  | record R(Object all) {} static final R X = new R(Map.of(1, List.of()));
        false | record R(Object all) {} static final R X = new R(Map.of(1, new ArrayList<>()));
        false | record R(Object all) { R { all = new int[1]; } } static final R X = new R(null);
        false | static class C { int count; } static final Object X = List.of(new C());
        false | static final Runnable X; static { int[] count = {0}; X = () -> count[0]++; }
        false | static final Object X = List.of(System.nanoTime());
        false | static Object x = List.of();
        """)
    void nodesShareAClassOnlyIfItsStaticFieldsAreConstants(boolean shared, String members) throws SourceProblem {
        String text = "import java.util.*; class A extends node.Node { " + members + " }";
        Nodes nodes = new NodeSource(Path.of("A.java"), text).load();

        assertEquals(shared, nodes.get().getClass() == nodes.get().getClass());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3d-hardened.java", "6c-hardened.java"})
    void hardenedNodesShareTheirClasses(String file) throws SourceProblem {
        Nodes nodes = NodeSource.read(Path.of("challenges", "variants", file)).load();

        assertSame(nodes.get().getClass(), nodes.get().getClass());
    }
}
