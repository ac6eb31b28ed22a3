package network;

import static network.ClusterOptions.STORE;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import node.MinimumSize;
import node.RpcError;
import node.Storage;

/**
 * Keeps strangers out of a cluster. Each disk and the store have a random identity. A process remembers the first one
 * that it meets under each name, in the cluster's directory, and sends nothing to a process that has another.
 *
 * <p>A new disk cannot tell a first start from a start after a loss. So its node serves only once it is <i>admitted</i>:
 * enough {@link Witnesses} have recorded its identity.
 *
 * <p>A node that stores nothing needs no identity, so any machine can take its place. It learns the store's identity
 * from its peers. It accepts a store that no peer knows only if nobody has used that store.
 */
final class Identities {
    static final String FOLDER = ".identities";
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /**
     * What a process says about itself to each process that connects to it.
     *
     * @param yours the identity that it remembers for the one that has connected
     * @param store the identity that it remembers for the store
     * @param members Raft's latest members, for a replacement that awaits its admission
     */
    record Introduction(
            String name,
            Optional<String> identity,
            boolean admitted,
            Optional<String> yours,
            Optional<String> store,
            Optional<List<String>> members) {}

    private final Path directory;
    private final String name;
    private final DiskIdentity disk;
    private final boolean canReplaceNodes;
    private final boolean isDirectoryOlder;
    private final Map<String, String> remembered = new HashMap<>();
    private final int peerCount;
    private final Witnesses witnesses;
    private final Set<String> admittedPeers = ConcurrentHashMap.newKeySet();
    private final Supplier<Optional<List<String>>> members;

    private boolean isStranger;

    /** While a peer uses another store, one of the two acknowledges writes that the cluster will not have. */
    private Instant storeDisputedUntil = Instant.MIN;

    /**
     * @param members asks the node for Raft's latest members, and may block
     * @throws StartFailure if this directory shows that the process has lost data
     */
    Identities(
            Path directory,
            String name,
            List<String> nodes,
            boolean canReplaceNodes,
            Supplier<Optional<List<String>>> members) {
        this.members = members;
        this.directory = directory;
        this.name = name;
        this.canReplaceNodes = canReplaceNodes;
        isDirectoryOlder = ClusterDirectory.hasFormat1(directory);
        List<String> peers = nodes.stream()
                .filter(node -> !node.equals(ProcessNames.original(name)))
                .toList();
        peerCount = peers.size();
        witnesses = new Witnesses(name, peers);
        Path folder = Storage.folderOf(directory, name);
        disk = new DiskIdentity(folder, isDirectoryOlder && Files.isDirectory(folder));
        if (differ(remembered(name), disk.identity())) {
            throw lostDisk(folder + " is not the disk that " + name + " had");
        }
        disk.missingFile().ifPresent(file -> {
            throw lostDisk(file + " is missing");
        });
        MinimumSize.emptiedFileIn(folder.toFile()).ifPresent(file -> {
            throw lostDisk(file + " has been emptied");
        });
    }

    private StartFailure lostDisk(String evidence) {
        return StartFailure.ofResource(evidence + ". " + adviceOnLoss(name));
    }

    /** Gives this process's disk an identity, unless it has one. */
    synchronized void useDisk() {
        if (disk.identity().isEmpty()) {
            disk.create();
            if (disk.isAdmitted() || (peerCount == 0 && !name.equals(STORE))) {
                admit();
            }
        }
    }

    synchronized void takeInventory() {
        disk.takeInventory();
    }

    /** The store is admitted by its first message, because the sender has recorded its identity. */
    synchronized void admit() {
        if (!disk.isAdmitted()) {
            disk.admit();
            notifyAll();
        }
        remember(name, disk.identity().orElseThrow());
    }

    Introduction introduceTo(String peer) {
        boolean needsMembers = ProcessNames.isReplacement(peer) && !admittedPeers.contains(peer);
        Optional<List<String>> latest = needsMembers ? members.get() : Optional.empty();
        synchronized (this) {
            return new Introduction(
                    name, disk.identity(), disk.isAdmitted(), remembered(peer), remembered(STORE), latest);
        }
    }

    /** Records a peer's identity, or refuses the peer. */
    synchronized void meet(Introduction peer) throws Refusal {
        if (peer.name().equals(name)) {
            return;
        }
        if (differ(peer.yours(), disk.identity())) {
            isStranger = !disk.isAdmitted();
            throw new Refusal(peer.name() + " remembers " + name + " with another disk. " + adviceOnStranger(name));
        }
        if (peer.name().equals(STORE)) {
            meetStore(peer.identity().orElseThrow(), peer.admitted());
            return;
        }
        if (differ(remembered(peer.name()), peer.identity()) || isNewerThanCluster(peer)) {
            throw new Refusal(peer.name() + " does not have the disk that it had. " + adviceOnStranger(peer.name()));
        }
        Optional<String> peersStore = peer.store();
        if (peersStore.isPresent() && differ(peersStore, remember(STORE, peersStore.get()))) {
            storeDisputedUntil = Instant.now().plus(PATIENCE);
            throw new Refusal(peer.name() + " uses another store. " + adviceOnWrongStore());
        }
        peer.identity().ifPresent(identity -> remember(peer.name(), identity));
        if (peer.admitted()) {
            admittedPeers.add(peer.name());
        }
        if (peer.yours().isPresent()) {
            boolean areEnough = witnesses.add(peer.name(), peer.members());
            if (areEnough) {
                admit();
            }
        }
    }

    /** Nobody recorded the disks of a cluster of format 1, but each of its original nodes had one. */
    private boolean isNewerThanCluster(Introduction peer) {
        return disk.identity().filter(DiskIdentity::isOfOlderData).isPresent()
                && !ProcessNames.isReplacement(peer.name())
                && !name.equals(STORE)
                && peer.identity()
                        .filter(identity -> !DiskIdentity.isOfOlderData(identity))
                        .isPresent();
    }

    /** Like {@link #meet} for etcd, but gives the peers a moment to introduce a store that this node does not know. */
    synchronized void meetEtcd(String identity, boolean isInUse) throws Refusal {
        await(() -> peerCount == 0 || mayUseStore(identity, isInUse));
        meetStore(identity, isInUse);
    }

    private boolean mayUseStore(String identity, boolean isInUse) {
        return !isInUse || knowsStore() || (isDirectoryOlder && DiskIdentity.isOfOlderData(identity));
    }

    private void meetStore(String identity, boolean isInUse) throws Refusal {
        if (!mayUseStore(identity, isInUse)) {
            throw new Refusal("the store belongs to a cluster that " + directory + " does not know. To use its data,"
                    + " start a node of that cluster first, or write the line " + identity + " to the file "
                    + fileOf(STORE).path() + ". A new cluster needs an empty store");
        }
        if (differ(Optional.of(identity), remember(STORE, identity))) {
            throw new Refusal("the store is not the one that has this cluster's data. " + adviceOnWrongStore() + ". "
                    + adviceOnLoss(STORE));
        }
    }

    synchronized boolean knowsStore() {
        return remembered(STORE).isPresent();
    }

    private boolean mayServe() {
        return disk.identity().isEmpty() || disk.isAdmitted();
    }

    /** Blocks until this process may make promises to its peers. */
    synchronized void awaitAdmission() throws InterruptedException {
        while (!mayServe()) {
            wait();
        }
    }

    /** Blocks for a moment if necessary, and throws an error that says why this process may not serve yet. */
    synchronized void requireAdmission() {
        if (Instant.now().isBefore(storeDisputedUntil)) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "a peer uses another store. " + adviceOnWrongStore());
        }
        await(this::mayServe);
        if (!mayServe()) {
            String reason = isStranger || witnesses.knowNameAsMember()
                    ? "its peers remember another one. " + adviceOnStranger(name)
                    : "serves once its peers have recorded that. It waits for "
                            + String.join(", ", witnesses.awaited());
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, name + " has a new disk, and " + reason);
        }
    }

    private void await(BooleanSupplier condition) {
        long endNanos = System.nanoTime() + PATIENCE.toNanos();
        try {
            while (!condition.getAsBoolean() && System.nanoTime() < endNanos) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean differ(Optional<String> expected, Optional<String> actual) {
        return expected.isPresent() && !expected.equals(actual);
    }

    /** Another process in this directory may have met the name first. */
    private Optional<String> remembered(String process) {
        return Optional.ofNullable(
                remembered.computeIfAbsent(process, _ -> fileOf(process).read().orElse(null)));
    }

    /** Returns the first identity that was recorded for the process. */
    private Optional<String> remember(String process, String identity) {
        if (!remembered.containsKey(process)) {
            remembered.put(process, fileOf(process).write(identity));
            notifyAll();
        }
        return remembered(process);
    }

    private WriteOnceFile fileOf(String process) {
        return new WriteOnceFile(directory.resolve(FOLDER).resolve(process));
    }

    private String adviceOnWrongStore() {
        return "Check --etcd or --store-address, and --peers. A node that has started with a wrong store forgets it"
                + " when you delete " + FOLDER + "/" + STORE + " in its directory";
    }

    private String adviceOnStranger(String process) {
        return "If they belong to two clusters, check --peers and --data-dir. " + adviceOnLoss(process);
    }

    private String adviceOnLoss(String process) {
        String afterLoss = "";
        if (canReplaceNodes && !process.equals(STORE)) {
            afterLoss = """
                 If it is lost, start each other node with --id, and a replacement with --id %2$s. Then post \
                {"type":"remove_member","node":"%1$s"} and {"type":"add_member","node":"%2$s"}.\
                """.formatted(process, ProcessNames.successor(process));
        } else if (!process.equals(STORE)) {
            afterLoss =
                    " If it is lost, keep it stopped, because it has forgotten its promises, and start each other node"
                            + " with --id.";
        }
        return "If " + process + "'s data was moved, put it back." + afterLoss
                + " To begin again without data, give each machine a new --data-dir";
    }
}
