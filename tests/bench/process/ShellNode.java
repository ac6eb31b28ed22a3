package bench.process;

import java.io.IOException;
import java.nio.file.Path;

/** Executable nodes for the echo workload, for tests that name a program with {@code --bin}. */
public final class ShellNode {
    private ShellNode() {}

    /** Writes a correct node that first runs the shell command {@code onStart}. */
    public static Path echo(Path folder, String onStart) throws IOException {
        String withEscapedQuotes = "echo=${rest%%\\\"[,\\}]*}; ";
        return write(folder, onStart, withEscapedQuotes + "reply echo_ok ',\"echo\":\"'\"$echo\"'\"'");
    }

    /** Writes a node whose every reply is wrong. */
    public static Path wrongEcho(Path folder, String onStart) throws IOException {
        return write(folder, onStart, "reply echo_ok ',\"echo\":\"wrong\"'");
    }

    private static Path write(Path folder, String onStart, String onEcho) throws IOException {
        String loop = Script.node(folder, Script.INIT, onEcho).getLast();
        return Script.executable(folder.resolve("node"), "#!/bin/sh\n" + onStart + "\nexec /bin/sh '" + loop + "'\n");
    }
}
