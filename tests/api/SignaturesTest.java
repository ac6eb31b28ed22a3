package api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of signatures loses a line for each kind of change that breaks a user's source. */
class SignaturesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} becomes {1}")
    @CsvSource(delimiter = '|', textBlock = """
        class A { void f() {} }                 | class A { private void f() {} }
        class A { void f() {} }                 | class A { final void f() {} }
        class A { void f() {} }                 | class A { void f() throws Exception {} }
        class A { void f(int... x) {} }         | class A { void f(int[] x) {} }
        class A { Iterable<Long> x; }           | class A { Iterable<Integer> x; }
        class A<T> {}                           | class A<T extends Number> {}
        class A {}                              | abstract class A {}
        class A {}                              | class A { A(int x) {} }
        class A implements Cloneable {}         | class A {}
        interface A {}                          | interface A { void f(); }
        record A(int x) {}                      | record A(int x, int y) { A(int x) { this(x, 0); } }
        enum A { X, Y }                         | enum A { X }
        """)
    void aBreakingChangeLosesALine(String before, String after) throws IOException {
        assertNotEquals(List.of(), apiOf(before).missingFrom(apiOf(after)));
    }

    @ParameterizedTest(name = "{0} becomes {1}")
    @CsvSource(delimiter = '|', textBlock = """
        class A { void f(int x) {} }            | class A { synchronized void f(int y) {} void g() {} }
        interface A {}                          | interface A { default void f() {} }
        enum A { X }                            | enum A { X, Y }
        sealed interface A { enum B implements A {} } | sealed interface A { enum B implements A {} enum C implements A {} }
        package p; public class A { int x; }    | package p; public class A {}
        """)
    void aCompatibleChangeLosesNone(String before, String after) throws IOException {
        assertEquals(List.of(), apiOf(before).missingFrom(apiOf(after)));
    }

    @Test
    void onlyListedTypesAndMembersArePromised() throws IOException {
        String source = "package sim; public class A { public class B {} public void f(B b) {} public void g(A a) {} }";
        List<String> whole = apiOf(source, "A").missingFrom(new ApiList());
        List<String> named = apiOf(source, "A.g()").missingFrom(new ApiList());

        String heading = heading() + ": public ";
        assertEquals(List.of(heading + "class", heading + "new A()", heading + "void g(sim.A)"), whole);
        assertEquals(List.of(heading + "void g(sim.A)"), named);
    }

    @ParameterizedTest
    @ValueSource(strings = {"A.Missing", "A.Hidden", "A.missing()", "A.I"})
    void aListedNameThatUsersCannotUseIsRefused(String name) {
        String source = "package sim; public class A { class Hidden {} public interface I { void f(Hidden h); } }";

        assertThrows(AssertionError.class, () -> apiOf(source, name));
    }

    private String heading() {
        return ListedType.parse(folder.toString(), "A").heading();
    }

    private ApiList apiOf(String source) throws IOException {
        return apiOf(source, "A");
    }

    private ApiList apiOf(String source, String name) throws IOException {
        Files.writeString(folder.resolve("A.java"), source);
        return JavaApi.of(List.of(ListedType.parse(folder.toString(), name)), List.of(), folder.toString());
    }
}
