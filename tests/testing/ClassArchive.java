package testing;

import bench.support.ExitCodes;
import bench.support.Folders;
import broker.Broker;
import broker.check.Ports;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A class data sharing (CDS) archive for the brokers and judges that the long tests start with {@link Jvm}. It holds
 * their classes already parsed and verified, so they start faster.
 */
public final class ClassArchive {
    private static final String PROPERTY = "tests.classArchive";

    private ClassArchive() {}

    /** Creates the archive for the rest of this JVM's life. If that fails, the tests only take longer. */
    public static void create() throws IOException {
        Path folder = Files.createTempDirectory("class-archive-");
        Path archive = folder.resolve("classes.jsa");
        Path brokerData = Files.createDirectory(folder.resolve("broker"));
        folder.toFile().deleteOnExit();
        archive.toFile().deleteOnExit();
        List<String> options = List.of("-XX:ArchiveClassesAtExit=" + archive);
        CommandResult training = CommandResult.of(Jvm.command(options, ClassArchive.class, brokerData.toString()));
        Folders.delete(brokerData);
        if (training.exit() == 0 && Files.exists(archive)) {
            System.setProperty(PROPERTY, archive.toString());
        } else {
            System.err.println("Continuing without a class archive:\n" + training.output());
        }
    }

    /** Returns the options with which a JVM uses the archive, if there is one, and passes it on to its children. */
    static List<String> options() {
        String archive = System.getProperty(PROPERTY);
        if (archive == null) {
            return List.of();
        }
        // A JVM whose other options do not suit the archive would say so on stdout.
        return List.of("-D" + PROPERTY + "=" + archive, "-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off,aot*=off");
    }

    /** Loads the classes to archive, by starting a broker and explaining a failure. */
    static void main(String[] arguments) {
        Ports ports = Ports.free(List.of());
        try {
            Broker.main(new String[] {
                "--new-cluster",
                "--data-dir=" + arguments[0],
                "--port=" + ports.http(),
                "--cluster-port=" + ports.cluster(),
                "--kafka-port=" + ports.kafka()
            });
            Check.line("check tests/gallery/nodes/2-no-node.java --seed 1 --time-limit 1")
                    .exitsWith(ExitCodes.FAIL);
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0); // The broker's threads would keep the JVM alive.
    }
}
