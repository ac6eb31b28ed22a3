package bench.source;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** The SHA-256 hash that ties a pass to the code that passed. */
public final class Fingerprint {
    /** Every version of Jackson is hashed as this one, which the files of stored passes named. */
    private static final String HASHED_JACKSON_VERSION = "3.3.0";

    private Fingerprint() {}

    /**
     * Hashes a source and the helper files that it names in {@code //SOURCES}. Paths, line endings, a byte order
     * mark and blank lines at the end do not affect the result, so a pass survives a copy to another machine. Nor
     * does the version of Jackson, which {@code start} keeps up to date.
     */
    public static String of(NodeSource source) {
        var digest = sha256();
        add(digest, source);
        for (var companion : companions(source)) {
            add(digest, companion);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static void add(MessageDigest digest, NodeSource source) {
        String text = source.text().replaceAll("\r\n?", "\n").stripTrailing();
        digest.update(JacksonVersion.replace(text, HASHED_JACKSON_VERSION).getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
    }

    private static List<NodeSource> companions(NodeSource source) {
        try {
            return source.companions();
        } catch (SourceProblem e) {
            return List.of(); // A helper file is gone, so the result differs from that of any pass.
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
