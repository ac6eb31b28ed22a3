package broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.api.FatalException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
 * joining        exists until there is a broker.json; once the broker has asked to join a cluster, a draft of that file
 * founding       exists until the broker that founds a cluster has reported that it is ready
 * groups/UUID/   one Raft group: its log in current/, its checkpoint and segments in sm/
 * marks/UUID     the group's {@link AcknowledgementMark}, which also records that the group exists
 * </pre>
 *
 * <p>The metadata's UUID is the cluster id. A partition's UUID hashes that id, the topic, the partition number and a count
 * of earlier topic deletions. {@code current/} has Ratis's {@link RaftMetadataFiles}, and its {@linkplain RaftLogFile log} of
 * {@link AppendEntry} records. In {@code sm/}, {@code INDEX.checkpoint} is a {@link Checkpoint}, and
 * {@code OFFSET.segment} a {@link SegmentFile}. A segment's batch is a Kafka batch (magic 2, base offset 0, still
 * compressed), or in format 1 a {@link TextBatch}. Numbers are big-endian.
 */
public final class DataDirectory implements Closeable {
    private static final int FORMAT_VERSION = 4;
    private static final int OLDEST_FORMAT_VERSION = 1;
    private static final String IDENTITY_FILE = "broker.json";
    private static final String JOINING_FILE = "joining";
    private static final String FOUNDING_FILE = "founding";
    private static final String GROUPS = "groups";
    private static final String DELETED = ".deleted";
    private static final Pattern GROUP_NAME = Pattern.compile("[0-9a-f-]{36}");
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
        Disk.createDirectories(path);
        var directory = new DataDirectory(path.toRealPath(), nodeId, raftAddress);
        directory.lock();
        try {
            directory.load();
            return directory;
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /** Returns whether the directory belongs to a cluster, even if files have been lost since. */
    public static boolean hasData(Path path) throws IOException {
        return Files.exists(path.resolve(IDENTITY_FILE))
                || hasOpenedDraftedGroup(path)
                || (!Files.exists(path.resolve(JOINING_FILE))
                        && !Disk.list(path.resolve(GROUPS)).isEmpty());
    }

    /** From the moment that a joining broker has opened the metadata group, the cluster may rely on its log and vote. */
    private static boolean hasOpenedDraftedGroup(Path path) throws IOException {
        return readDraft(path)
                .map(draft -> path.resolve(
                        AcknowledgementMark.DIRECTORY, draft.clusterId().toString()))
                .filter(Files::exists)
                .isPresent();
    }

    private static Optional<Identity> readDraft(Path path) throws IOException {
        Path file = path.resolve(JOINING_FILE);
        return Files.exists(file) && Files.size(file) > 0 ? Optional.of(readIdentity(file)) : Optional.empty();
    }

    /** Returns whether a broker began to found a cluster here, and has never reported that it is ready. */
    public static boolean isFounding(Path path) {
        return Files.exists(path.resolve(FOUNDING_FILE));
    }

    public void beginFounding() throws IOException {
        Disk.writeAtomically(root.resolve(FOUNDING_FILE), new byte[0]);
    }

    public static void endFounding(Path path) throws IOException {
        Disk.deleteIfExists(path.resolve(FOUNDING_FILE));
    }

    /** Opens the directory of a stopped broker as it is, without checking or repairing its groups. */
    public static DataDirectory openForReading(Path path) throws IOException {
        if (!Files.exists(path.resolve(IDENTITY_FILE))) {
            throw new FatalException(path + " is not a data directory, because it has no " + IDENTITY_FILE
                    + ". Name a broker's --data-dir, such as data/n0.");
        }
        Identity identity = readIdentity(path.resolve(IDENTITY_FILE));
        var directory = new DataDirectory(path.toRealPath(), identity.nodeId(), identity.raftAddress());
        directory.directoryId = identity.directoryId();
        directory.clusterId = identity.clusterId();
        if (Files.isWritable(path.resolve("lock"))) { // A failing disk is often mounted read-only.
            directory.lock();
        }
        return directory;
    }

    private void lock() throws IOException {
        boolean isFirstInProcess = OPEN_IN_THIS_PROCESS.add(root);
        if (!isFirstInProcess) {
            throw inUse();
        }
        try {
            lockFile = FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (lockFile.tryLock() == null) {
                throw inUse();
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private FatalException inUse() {
        return new FatalException("The data directory " + root + " is locked by a running broker."
                + " Stop that broker, or choose another --data-dir.");
    }

    private void load() throws IOException {
        if (!hasData(root)) {
            startEmpty();
            return;
        }
        if (!Files.exists(identityFile()) && hasOpenedDraftedGroup(root)) {
            Disk.rename(joiningFile(), identityFile());
        }
        if (!Files.exists(identityFile())) {
            throw new DamageException(identityFile(), "is missing");
        }
        Identity identity = readIdentity(identityFile());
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
            throw new DamageException(metadataGroup, "is missing");
        }
        Disk.deleteIfExists(joiningFile());
        for (Path group : Disk.list(groups())) {
            if (group.toString().endsWith(DELETED)) {
                Disk.deleteRecursively(group);
            }
        }
        if (identity.format() < FORMAT_VERSION) {
            upgrade();
            return;
        }
        for (Path group : storedGroups()) {
            CrashRecovery.recover(group);
        }
    }

    /** Old entries, batches and checkpoints stay readable. The new number comes last, and keeps old brokers out. */
    private void upgrade() throws IOException {
        for (Path group : storedGroups()) {
            CrashRecovery.recoverAndUpgrade(group);
        }
        writeIdentity(identityFile(), clusterId);
    }

    /** Returns the directory of each group that this broker holds, even if the directory has been lost. */
    public List<Path> storedGroups() throws IOException {
        return Stream.concat(Disk.list(groups()).stream(), Disk.list(marks()).stream())
                .map(path -> path.getFileName().toString())
                .filter(GROUP_NAME.asMatchPredicate())
                .distinct()
                .map(groups()::resolve)
                .toList();
    }

    /** Erases what no other broker knows of. A cluster may have admitted the draft's id, and assigned replicas to it. */
    private void startEmpty() throws IOException {
        Optional<Identity> draft = readDraft(root);
        if (draft.isPresent()) {
            directoryId = draft.get().directoryId();
        } else {
            Disk.writeAtomically(joiningFile(), new byte[0]);
        }
        endFounding(root);
        Disk.deleteRecursively(marks());
        Disk.deleteRecursively(groups());
        Files.createDirectories(groups());
    }

    private static Identity readIdentity(Path file) throws IOException {
        try {
            JsonNode json = JSON.readTree(Files.readAllBytes(file));
            int format = json.required("format").asInt();
            if (format < OLDEST_FORMAT_VERSION || format > FORMAT_VERSION) {
                throw new FatalException("The data directory " + file.getParent() + " has format version " + format
                        + ", but this broker reads only versions " + OLDEST_FORMAT_VERSION + " to " + FORMAT_VERSION
                        + ". Use the release that wrote it, or another --data-dir.");
            }
            return JSON.treeToValue(json, Identity.class);
        } catch (JacksonException e) {
            throw new DamageException(file, "is not the JSON that a broker writes");
        }
    }

    /** Call this before asking a cluster to admit this broker, so that it is the same peer after a crash. */
    public void beginJoining(UUID cluster) throws IOException {
        if (!readDraft(root).equals(Optional.of(identityIn(cluster)))) {
            writeIdentity(joiningFile(), cluster);
        }
    }

    /** Completes the first start: from now on the directory belongs to this broker and this cluster. */
    public void bindTo(UUID cluster) throws IOException {
        Disk.force(groups());
        writeIdentity(identityFile(), cluster);
        Disk.deleteIfExists(joiningFile());
        clusterId = cluster;
    }

    private Identity identityIn(UUID cluster) {
        return new Identity(FORMAT_VERSION, cluster, nodeId, directoryId, raftAddress);
    }

    private void writeIdentity(Path file, UUID cluster) throws IOException {
        Disk.writeAtomically(file, (JSON.writeValueAsString(identityIn(cluster)) + "\n").getBytes(UTF_8));
    }

    /** Deletes a closed group. It is renamed first, so that a crash cannot leave half a replica behind. */
    public void deleteGroup(UUID id) throws IOException {
        Path deleted = groups().resolve(id + DELETED);
        AcknowledgementMark.delete(group(id));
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
        return root.resolve(GROUPS);
    }

    public Path group(UUID id) {
        return groups().resolve(id.toString());
    }

    private Path marks() {
        return root.resolve(AcknowledgementMark.DIRECTORY);
    }

    private Path identityFile() {
        return root.resolve(IDENTITY_FILE);
    }

    private Path joiningFile() {
        return root.resolve(JOINING_FILE);
    }

    @Override
    public void close() throws IOException {
        if (lockFile != null) {
            lockFile.close();
        }
        OPEN_IN_THIS_PROCESS.remove(root);
    }
}
