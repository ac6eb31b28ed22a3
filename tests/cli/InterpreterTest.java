package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static testing.Texts.assertContains;

import bench.process.Platform;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code --bin} starts a program on Windows. */
class InterpreterTest {
    @TempDir
    private Path folder;

    private List<String> command(String installed, String program, String firstLine) throws IOException {
        for (String name : installed.split(" ")) {
            Files.createFile(folder.resolve(name));
        }
        return new Interpreter(Platform.WINDOWS, folder.toString()).command(Path.of(program), firstLine + "\r");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        python.exe python3.exe | node.py  | #!/usr/bin/env python3    | python.exe -X utf8 node.py
        python.exe py.exe      | node     | #!/usr/bin/python3.12 -u  | py.exe -X utf8 -u node
        python3.exe            | node.py  | import sys                | python3.exe -X utf8 node.py
        ruby.cmd               | node.rb  | #!/usr/bin/env -S ruby -w | ruby.cmd -w node.rb
        python.exe             | Node.EXE | MZ                        | Node.EXE
        """)
    void theInterpreterComesFromThePath(String installed, String program, String firstLine, String expected)
            throws IOException {
        String line = String.join(" ", command(installed, program, firstLine));
        assertEquals(expected, line.replace(folder + "/", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        node.sh | #!/bin/sh | node.sh needs sh, which is not on your PATH
        node    | ELF       | node is not a program for Windows
        node    | #!        | node is not a program for Windows
        """)
    void anyOtherProgramIsRefused(String program, String firstLine, String message) {
        UserError refusal = assertThrows(UserError.class, () -> command("python.exe", program, firstLine));
        assertContains(refusal.getMessage(), message, "WSL");
    }
}
