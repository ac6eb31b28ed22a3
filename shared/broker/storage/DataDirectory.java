package broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.api.FatalException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A broker's directory, locked for as long as the broker runs.
 *
 * <pre>
 * broker.json    the format version, and whose directory this is
 * lock           locked by the running broker
 * joining        exists until the first start has completed
 * groups/UUID/   one Raft group: its log in current/, its checkpoint and segments in sm/
 * </pre>
 */
public final class DataDirectory implements Closeable {
    private static final int FORMAT_VERSION = 1;
    private static final String DELETED = ".deleted";
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    /** A file lock belongs to the whole process, so brokers that share a JVM need this second lock. */
    private static final Set<Path> OPEN_IN_THIS_PROCESS = ConcurrentHashMap.newKeySet();

    private record Identity(int format, UUID clusterId, String nodeId, String directoryId, String raftAddress) {}

    private final Path root;
    private final String nodeId;
    private final String raftAddress;
    private FileChannel lockFile;
    private String directoryId = UUID.randomUUID().toString().substring(0, 8);
    private volatile UUID clusterId;

    private DataDirectory(Path root, String nodeId, String raftAddress) {
        this.root = root;
        this.nodeId = nodeId;
        this.raftAddress = raftAddress;
    }

    /** Creates or opens the directory, checks that it belongs to this broker, and repairs what a crash has left. */
    public static DataDirectory open(Path path, String nodeId, String raftAddress) throws IOException {
        if (!Files.isDirectory(path)) {
            Files.createDirectories(path);
        }
        var directory = new DataDirectory(path.toRealPath(), nodeId, raftAddress);
        boolean isFirstInProcess = OPEN_IN_THIS_PROCESS.add(directory.root);
        if (!isFirstInProcess) {
            throw directory.inUse();
        }
        try {
            directory.lock();
            directory.load();
            return directory;
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private void lock() throws IOException {
        lockFile = FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lockFile.tryLock() == null) {
            throw inUse();
        }
    }

    private FatalException inUse() {
        return new FatalException("The data directory " + root + " is locked by a running broker."
                + " Stop that broker, or choose another --data-dir.");
    }

    private void load() throws IOException {
        if (!Files.exists(identityFile())) {
            startEmpty();
            return;
        }
        Identity identity = readIdentity();
        if (!identity.nodeId().equals(nodeId)) {
            throw new FatalException("The data directory " + root + " belongs to broker " + identity.nodeId()
                    + ", not to " + nodeId + ". Use --node-id " + identity.nodeId() + ", or another --data-dir.");
        }
        if (!identity.raftAddress().equals(raftAddress)) {
            throw new FatalException("The data directory " + root + " belongs to a broker whose Raft address is "
                    + identity.raftAddress() + ", not " + raftAddress
                    + ". Use the same --address and --cluster-port as before, or another --data-dir.");
        }
        directoryId = identity.directoryId();
        clusterId = identity.clusterId();
        Path metadataGroup = group(clusterId).resolve("current");
        if (!Files.isDirectory(metadataGroup)) {
            throw Disk.damaged(metadataGroup, "is missing");
        }
        Files.deleteIfExists(joiningFile());
        for (Path group : Disk.list(groups())) {
            if (group.toString().endsWith(DELETED)) {
                Disk.deleteRecursively(group);
            } else {
                CrashRecovery.recover(group);
            }
        }
    }

    private void startEmpty() throws IOException {
        if (!Files.exists(joiningFile()) && !Disk.list(groups()).isEmpty()) {
            throw Disk.damaged(identityFile(), "is missing");
        }
        Disk.writeAtomically(joiningFile(), new byte[0]);
        Disk.deleteRecursively(groups());
        Files.createDirectories(groups());
    }

    private Identity readIdentity() throws IOException {
        try {
            JsonNode json = JSON.readTree(Files.readAllBytes(identityFile()));
            int format = json.required("format").asInt();
            if (format != FORMAT_VERSION) {
                throw new FatalException("The data directory " + root + " has format version " + format
                        + ", but this broker reads only version " + FORMAT_VERSION
                        + ". Use the release that wrote it, or another --data-dir.");
            }
            return JSON.treeToValue(json, Identity.class);
        } catch (JacksonException e) {
            throw Disk.damaged(identityFile(), "is not the JSON that a broker writes");
        }
    }

    /** Completes the first start: from now on the directory belongs to this broker and this cluster. */
    public void bindTo(UUID cluster) throws IOException {
        var identity = new Identity(FORMAT_VERSION, cluster, nodeId, directoryId, raftAddress);
        Disk.force(groups());
        Disk.writeAtomically(identityFile(), (JSON.writeValueAsString(identity) + "\n").getBytes(UTF_8));
        Files.delete(joiningFile());
        clusterId = cluster;
    }

    /** Deletes a closed group. It is renamed first, so that a crash cannot leave half a replica behind. */
    public void deleteGroup(UUID id) throws IOException {
        Path deleted = groups().resolve(id + DELETED);
        Disk.rename(group(id), deleted);
        Disk.deleteRecursively(deleted);
    }

    /** Returns the cluster's id, or nothing before the first start has completed. */
    public Optional<UUID> clusterId() {
        return Optional.ofNullable(clusterId);
    }

    /** Returns a random id that tells this directory from an earlier one of the same broker. */
    public String directoryId() {
        return directoryId;
    }

    public Path root() {
        return root;
    }

    public Path groups() {
        return root.resolve("groups");
    }

    public Path group(UUID id) {
        return groups().resolve(id.toString());
    }

    private Path identityFile() {
        return root.resolve("broker.json");
    }

    private Path joiningFile() {
        return root.resolve("joining");
    }

    @Override
    public void close() throws IOException {
        if (lockFile != null) {
            lockFile.close();
        }
        OPEN_IN_THIS_PROCESS.remove(root);
    }
}
