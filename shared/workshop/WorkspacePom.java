package workshop;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import bench.source.NodeSource;
import bench.support.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** A workspace's {@code pom.xml}, which its owner may have changed, and saved in any encoding. */
public final class WorkspacePom {
    /** Where the pom expects the library that the tests use. Git ignores that folder. */
    public static final String SIMULATOR_JAR = Workspace.STATE_FOLDER + "/simulator.jar";

    private final String text;

    private WorkspacePom(String text) {
        this.text = text;
    }

    static WorkspacePom read(Path file) throws IOException {
        String text = Files.isRegularFile(file) ? Files.readString(file, ISO_8859_1) : "";
        return new WorkspacePom(text.replace("\r\n", "\n"));
    }

    /** Whether this pom has one of these SHA-256 checksums, apart from its line endings. */
    boolean isOneOf(List<String> checksums) {
        try {
            byte[] checksum = MessageDigest.getInstance("SHA-256").digest(text.getBytes(ISO_8859_1));
            return checksums.contains(HexFormat.of().formatHex(checksum));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns lines that say what this pom lacks and how to get it, or none if it lacks nothing. */
    List<String> advice() {
        var lines = new ArrayList<String>();
        if (!text.contains(NodeSource.GIVEN_FOLDER + "</source>")) {
            lines.add("    <source>given</source>, for the code that starters from 8b on use");
        }
        if (!text.contains(SIMULATOR_JAR)) {
            lines.add("    " + SIMULATOR_JAR + " and its libraries, for the tests in test/");
        }
        if (!lines.isEmpty()) {
            lines.addFirst("You have changed pom.xml, so it was kept. It lacks:");
            lines.add("To add that, rename pom.xml, run " + Shell.jbang()
                    + " start, and copy your changes into the new one.");
        }
        return lines;
    }
}
