package workshop.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.ZoneId;
import java.util.logging.Logger;
import javax.tools.ToolProvider;

/** Runs in a sandbox, and tries each part of the JDK that reads files of its own, so that no node gets the blame. */
final class SandboxTrial {
    /** Neither bubblewrap nor the JVM exits with this code. */
    static final int JDK_FAILS = 3;

    private SandboxTrial() {}

    public static void main(String[] arguments) {
        try {
            Confinement.forbidLoadingByName();
            tryJdk();
            Confinement.forbidTracing();
        } catch (IOException | NoSuchAlgorithmException | RuntimeException | Error e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            System.out.println(cause == e ? e : e + " (" + cause + ")");
            System.exit(JDK_FAILS);
        }
    }

    private static void tryJdk() throws IOException, NoSuchAlgorithmException {
        MessageDigest.getInstance("SHA-256").digest();
        new SecureRandom().nextLong();
        ZoneId.of("Europe/Paris").getRules();
        Logger.getGlobal().getHandlers();
        Files.delete(Files.createTempFile("trial", ""));
        if (ToolProvider.getSystemJavaCompiler() == null) {
            throw new IllegalStateException("it has no compiler");
        }
    }
}
