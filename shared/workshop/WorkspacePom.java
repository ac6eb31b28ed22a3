package workshop;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import bench.source.NodeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** A workspace's {@code pom.xml}, which its owner may have changed, and saved in any encoding. */
public final class WorkspacePom {
    /** Where the pom expects the library that the tests use. Git ignores that folder. */
    public static final String SIMULATOR_JAR = Workspace.STATE_FOLDER + "/simulator.jar";

    /** The SHA-256 of each earlier template. Before you change the template, add its checksum here. */
    private static final Set<String> EARLIER_TEMPLATES = Set.of(
            "94ed995e6f8f59ee8269afb25710cc58cc898b36b6c6697ea06b2ebbefd0ae2b",
            "32fdc894f28f4f47b4762035d926b4b35d068f211fcbbcc6670cb2dc60bb7489",
            "979c8a3882d0f24f7183a0db7b880884fc74cb2933fea4232aa6fb7d9dce6a9f",
            "357fcc081470be343b846d3bb0548a57163e39d0bdce5501abe15e66bc90ff55",
            "8c718c8af9644c7febdf01f0edb31c346225e22e020f69809cd769d8d87a4e98");

    private final String text;

    private WorkspacePom(String text) {
        this.text = text;
    }

    static WorkspacePom read(Path file) throws IOException {
        String text = Files.isRegularFile(file) ? Files.readString(file, ISO_8859_1) : "";
        return new WorkspacePom(text.replace("\r\n", "\n"));
    }

    /** Whether this is an earlier template, unchanged apart from its line endings. */
    boolean isEarlierTemplate() {
        try {
            byte[] checksum = MessageDigest.getInstance("SHA-256").digest(text.getBytes(ISO_8859_1));
            return EARLIER_TEMPLATES.contains(HexFormat.of().formatHex(checksum));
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
            lines.add("To add that, rename pom.xml, run ./jbang start, and copy your changes into the new one.");
        }
        return lines;
    }
}
