package workshop.sandbox;

import java.io.FileInputStream;
import java.io.FileReader;
import java.util.logging.FileHandler;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/** What a submission may do with files. All nodes of a cluster see the same ones, and could bypass the network. */
enum FileAccess {
    /** For a single node. */
    ANY,
    /** For simulated nodes with peers. */
    WRITE_A_LOG,
    /** For processes with peers, where a file can be another node's stdin, or a part of its disk. */
    STANDARD_STREAMS;

    /** Matches the members that have to do with files, as {@code type.member} followed by the descriptor. */
    private static final Pattern ABOUT_FILES = Pattern.compile(
            "java[./](io[./](File(?!NotFound)|RandomAccessFile)|nio[./](file|channels)|util[./]zip[./]ZipFile)"
                    + "|java[./]util[./]logging[./]FileHandler"
                    + "|^java\\.(io\\.Print(Writer|Stream)|util\\.Formatter)\\.<init>\\(Ljava/lang/String;");

    /** Those of them that a node needs to write a log. */
    private static final Pattern WRITES_A_LOG = Pattern.compile("java\\.io\\.(File(Writer|OutputStream|Descriptor)\\."
            + "|Print(Writer|Stream)\\.<init>|File\\.(<init>|toPath|getParentFile|mkdirs|separator))"
            + "|java\\.util\\.(Formatter|logging\\.FileHandler)\\."
            + "|java\\.nio\\.file\\.(Paths\\.|Path\\.(of|resolve|getParent|toFile|toString|toAbsolutePath)"
            + "|Files\\.(write|newBufferedWriter|newOutputStream|createDirectories|createTempFile)"
            + "|StandardOpenOption\\.(APPEND|CREATE(?!_)|TRUNCATE_EXISTING|WRITE))");

    /** Those of them that open nothing. */
    private static final Pattern USES_AN_OPEN_STREAM = Pattern.compile(
            "java\\.io\\.(FileDescriptor\\.|File(Writer|OutputStream)\\.(?!<init>(?!\\(Ljava/io/FileDescriptor;)))");

    static FileAccess of(boolean hasPeers, boolean runsAsProcesses) {
        if (!hasPeers) {
            return ANY;
        }
        return runsAsProcesses ? STANDARD_STREAMS : WRITE_A_LOG;
    }

    /** Whether a node may name this type. Jackson can pass a string to its constructor, which then opens that file. */
    boolean allows(Class<?> type) {
        boolean reads = type == FileReader.class || type == FileInputStream.class || type == ZipFile.class;
        return switch (this) {
            case ANY -> true;
            case WRITE_A_LOG -> !reads;
            case STANDARD_STREAMS -> !reads && type != FileHandler.class;
        };
    }

    boolean allows(Class<?> type, String member, String descriptor) {
        String signature = type.getName() + "." + member + descriptor;
        if (!ABOUT_FILES.matcher(signature).find()) {
            return true;
        }
        return switch (this) {
            case ANY -> true;
            case WRITE_A_LOG -> WRITES_A_LOG.matcher(signature).lookingAt();
            case STANDARD_STREAMS -> USES_AN_OPEN_STREAM.matcher(signature).lookingAt();
        };
    }
}
