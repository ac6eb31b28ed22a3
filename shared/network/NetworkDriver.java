package network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.ClusterOptions.STORE;

import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import kv.Kv;
import node.Disk;
import node.Driver;
import node.Json;
import node.Loop;
import node.Message;
import node.Node;
import node.RealTimeLoop;
import node.RpcError;
import node.Storage;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Connects one node to its peers, its clients, the store and its disk. Any thread may call it. */
final class NetworkDriver implements Driver, ClientServer.Backend {
    private static final Set<String> SERVICES = Set.of(Kv.LIN, Kv.SEQ, Kv.LWW, "lin-tso");
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);

    /** A node restores its state when it gets {@code init}, and that may take long. */
    private static final Duration INIT_TIMEOUT = Duration.ofHours(1);

    /** A heartbeat waits for this, so it is well below {@link PeerListener#SILENCE_MILLIS}. */
    private static final Duration MEMBERS_TIMEOUT = Duration.ofSeconds(1);

    private final String program;
    private final ClusterOptions options;
    private final String id;
    private final Node node;
    private final List<String> requestTypes;
    private final RealTimeLoop loop = new RealTimeLoop(this::flush);
    private final RandomGenerator random = () -> ThreadLocalRandom.current().nextLong();
    private final Map<String, String> labels = new ConcurrentSkipListMap<>();

    /** By the original name of the process, because its replacement has the same address. */
    private final Map<String, PeerLink> links = new LinkedHashMap<>();

    /** Only held, because the garbage collector would release it. */
    private final FileLock lock;

    private final Identities identities;
    private final Storage storage;
    private final Inbox inbox;

    /** Null if the store is a process of the cluster. */
    private final EtcdStore etcd;

    NetworkDriver(String program, ClusterOptions options, String id, Node node, List<String> requestTypes) {
        this.program = program;
        this.options = options;
        this.id = id;
        this.node = node;
        this.requestTypes = requestTypes;
        boolean canReplaceNodes = requestTypes.contains("add_member");
        if (ProcessNames.isReplacement(id) && !canReplaceNodes) {
            throw StartFailure.ofOptions(
                    id + " can replace a node only in a program that serves add_member, as 8e does");
        }
        Path directory = options.directory(program);
        ClusterDirectory.claim(program, options);
        lock = ClusterDirectory.lock(directory, id);
        identities = new Identities(directory, id, options.nodes(), canReplaceNodes, this::members);
        if (Disk.isUsedBy(node)) {
            identities.useDisk();
        }
        storage = Storage.inDirectory(directory, id, loop, Background::log);
        inbox = new Inbox(id, node, loop);
        etcd = options.etcd().isEmpty() ? null : new EtcdStore(options.etcd(), program);
        for (String process : options.processes()) {
            byte[] greeting = (greetingTo(process) + id + "\n").getBytes(UTF_8);
            links.put(process, new PeerLink(process, options.peerAddress(process), greeting, identities));
        }
    }

    /** Returns nothing if the node does not serve {@code raft_members}, and an empty list if it cannot reply now. */
    private Optional<List<String>> members() {
        try {
            ObjectNode reply =
                    inbox.call(Json.MAPPER.createObjectNode().put("type", "raft_members"), 0, MEMBERS_TIMEOUT);
            return reply.path("code").asInt(0) == RpcError.NOT_SUPPORTED
                    ? Optional.empty()
                    : Optional.of(reply.path("members")
                            .valueStream()
                            .map(JsonNode::asString)
                            .toList());
        } catch (RpcError _) {
            return Optional.of(List.of());
        }
    }

    private String greetingTo(String process) {
        return "gossip-glomers 3: to %s, %s nodes of %s, from "
                .formatted(ProcessNames.original(process), options.nodes().size(), program);
    }

    /** Returns once the node has handled {@code init}, and accepts messages. */
    void start() {
        var listener = new PeerListener(options.peerAddress(id), greetingTo(id), identities);
        if (id.equals(STORE)) {
            initialise();
            listener.start((messages, bytes) -> {
                identities.admit();
                inbox.deliver(messages, bytes);
            });
            return;
        }
        var clients = new ClientServer(options.clientAddress(id), requestTypes, this);
        // This node gets the messages for a node that it has replaced, too.
        listener.start((messages, bytes) -> inbox.deliver(
                messages.stream().filter(message -> message.dest().equals(id)).toList(), bytes));
        options.nodes().forEach(peer -> links.get(peer).start());
        if (etcd != null) {
            connectToEtcd();
        }
        initialise();
        clients.start();
        Background.start("admission", this::announceIfNotAdmitted);
    }

    private void connectToEtcd() {
        try {
            EtcdStore.Identity found = etcd.connect(!identities.knowsStore());
            identities.meetEtcd(found.value(), found.isInUse());
        } catch (RpcError e) {
            throw StartFailure.ofResource(e.getMessage() + ". Start etcd, or correct --etcd");
        } catch (Refusal e) {
            throw StartFailure.ofResource(e.getMessage() + ". This deletes the data in etcd: etcdctl del --prefix "
                    + Json.toText(etcd.prefix()));
        }
    }

    private void announceIfNotAdmitted() {
        try {
            identities.requireAdmission();
        } catch (RpcError e) {
            Background.announce(e.getMessage());
        }
    }

    private void initialise() {
        node.start(this);
        Background.start("loop", this::runLoop);
        Background.start("watchdog", new Watchdog(loop, labels)::watch);
        List<String> nodes = ProcessNames.isReplacement(id)
                ? Stream.concat(options.nodes().stream(), Stream.of(id)).toList()
                : options.nodes();
        var init = (ObjectNode) Json.toTree(new Node.Init(id, nodes));
        ObjectNode reply = inbox.call(init.put("type", "init"), 0, INIT_TIMEOUT);
        if (reply.has("code")) {
            throw StartFailure.ofResource(reply.path("text").asString(""));
        }
        identities.takeInventory();
        inbox.openToPeers();
    }

    private void runLoop() {
        try {
            loop.run();
        } catch (InterruptedException e) {
            Background.crash(e);
        }
    }

    @Override
    public ObjectNode call(ObjectNode request, int bytes) {
        identities.requireAdmission();
        return inbox.call(request, bytes, CLIENT_TIMEOUT);
    }

    @Override
    public ClientServer.Status status() {
        List<String> peers = options.nodes().stream()
                .flatMap(peer -> links.get(peer).reached().stream())
                .filter(peer -> !peer.equals(id))
                .toList();
        return new ClientServer.Status(id, labels, peers);
    }

    @Override
    public void label(String name, String value) {
        String before = value.isEmpty() ? labels.remove(name) : labels.put(name, value);
        if (name.equals("role") && !value.equals(before == null ? "" : before)) {
            Background.announce(value.isEmpty() ? "role is no longer " + before : "role is now " + value);
        }
    }

    @Override
    public boolean isLaterNode(String someId) {
        return ProcessNames.isReplacement(someId);
    }

    @Override
    public void send(Message message) {
        if (SERVICES.contains(message.dest())) {
            sendToStore(message);
            return;
        }
        PeerLink link = links.get(ProcessNames.original(message.dest()));
        if (link == null) {
            inbox.reply(message);
        } else {
            sendOn(link, message);
        }
    }

    /** One store stands in for all services, so each key gets its service's name. */
    private void sendToStore(Message request) {
        ObjectNode body = request.body();
        body.set("key", body.arrayNode().add(request.dest()).add(body.get("key")));
        if (etcd == null) {
            sendOn(links.get(STORE), request);
        } else {
            etcd.submit(request, reply -> inbox.deliver(List.of(reply), 0));
        }
    }

    private void sendOn(PeerLink link, Message message) {
        link.send(message.toBytes());
        if (!loop.isRunBy(Thread.currentThread())) {
            link.flush();
        }
    }

    /** The loop calls this before it waits, so the messages of many handlers share one write. */
    private void flush() {
        links.values().forEach(PeerLink::flush);
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    /** A node may create its first {@link Disk} only now. */
    @Override
    public Storage storage() {
        identities.useDisk();
        return storage;
    }

    @Override
    public void log(String line) {
        Background.log(line);
    }
}
