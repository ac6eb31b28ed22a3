package network;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import node.Json;
import node.Message;
import node.RpcError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Carries out a node's requests to Maelstrom's services in etcd. */
final class EtcdStore {
    private static final int MAX_OPEN_REQUESTS = 512;
    private static final int MAX_CAS_ATTEMPTS = 10;

    /** etcd's default limit for a request is 1.5 MiB, of which its own fields need a little. */
    private static final int MAX_PUT_BYTES = 1536 * 1024 - 1024;

    /** The revision that etcd gives a key that does not exist. */
    private static final long ABSENT = 0;

    private static final Duration CONNECT_PAUSE = Duration.ofMillis(200);
    private static final String FIRST_RANGE = "/responses/0/response_range";

    private record Range(byte[] key) {}

    private record FirstKey(byte[] key, byte[] rangeEnd, int limit, boolean keysOnly) {}

    private record Put(byte[] key, byte[] value) {}

    /** A condition of a transaction. The comparison is for equality unless it says otherwise. */
    private sealed interface Compare {}

    private record HasRevision(byte[] key, String target, long modRevision) implements Compare {
        HasRevision(byte[] key, long revision) {
            this(key, "MOD", revision);
        }
    }

    private record HasValue(byte[] key, String target, byte[] value) implements Compare {
        HasValue(byte[] key, byte[] value) {
            this(key, "VALUE", value);
        }
    }

    private sealed interface Op {}

    private record PutOp(Put requestPut) implements Op {}

    private record RangeOp(Range requestRange) implements Op {
        RangeOp(byte[] key) {
            this(new Range(key));
        }
    }

    private record Txn(List<Compare> compare, List<Op> success, List<Op> failure) {}

    /** @param isInUse whether another node has given the store this identity, or has written to it */
    record Identity(String value, boolean isInUse) {}

    /** A value, and the revision of etcd at which it was written. */
    private record Stored(JsonNode value, long revision) {}

    private final EtcdGateway gateway;
    private final String prefix;
    private final byte[] identityKey;
    private final Semaphore openRequests = new Semaphore(MAX_OPEN_REQUESTS);

    /** What {@link #connect} has found. Every request checks it, because another etcd can take over the address. */
    private volatile byte[] identity = new byte[0];

    /** Each program has keys of its own. The 1 in their prefix is the version of this layout. */
    EtcdStore(List<URI> members, String program) {
        gateway = new EtcdGateway(members);
        prefix = "gossip-glomers/1/" + program + "/";
        identityKey = (prefix + "identity").getBytes(UTF_8); // No key of a node has this form, which is not JSON.
    }

    String prefix() {
        return prefix;
    }

    /**
     * Returns the store's identity. It tries every member, and waits a little for an etcd that is just starting.
     *
     * @param mayClaim whether to give the store an identity if it has none. Otherwise the result's value is empty.
     */
    Identity connect(boolean mayClaim) {
        long endNanos = System.nanoTime() + EtcdGateway.TIMEOUT.toNanos();
        String proposal = DiskIdentity.draw(false);
        for (int attempt = 1; ; attempt++) {
            try {
                Optional<JsonNode> stored = firstEntry(gateway.call("kv/range", new Range(identityKey)));
                if (stored.isEmpty() && mayClaim) {
                    claim(proposal);
                    stored = firstEntry(gateway.call("kv/range", new Range(identityKey)));
                }
                identity =
                        stored.map(entry -> entry.path("value").binaryValue()).orElse(new byte[0]);
                String value = new String(identity, UTF_8);
                return new Identity(value, !value.equals(proposal));
            } catch (RpcError e) {
                if (attempt >= gateway.memberCount() && System.nanoTime() > endNanos) {
                    throw e;
                }
                LockSupport.parkNanos(CONNECT_PAUSE.toNanos());
            }
        }
    }

    private void claim(String proposal) {
        byte[] afterPrefix = prefix.replaceFirst("/$", "0").getBytes(UTF_8); // In ASCII, 0 follows the slash.
        var anyKey = new FirstKey(prefix.getBytes(UTF_8), afterPrefix, 1, true);
        boolean hasData = firstEntry(gateway.call("kv/range", anyKey)).isPresent();
        var put = new Put(identityKey, (hasData ? DiskIdentity.draw(true) : proposal).getBytes(UTF_8));
        gateway.call(
                "kv/txn", new Txn(List.of(new HasRevision(identityKey, ABSENT)), List.of(new PutOp(put)), List.of()));
    }

    /** Returns at once, and passes the reply on from another thread. It drops the request if too many are open. */
    void submit(Message request, Consumer<Message> receiver) {
        if (!openRequests.tryAcquire()) {
            Background.announceSeldom("dropping requests to etcd, because " + MAX_OPEN_REQUESTS + " are open");
            return;
        }
        Thread.startVirtualThread(() -> {
            try {
                ObjectNode reply = replyTo(request.body());
                if (request.msgId() != null) {
                    receiver.accept(
                            new Message(request.dest(), request.src(), reply.put("in_reply_to", request.msgId())));
                }
            } finally {
                openRequests.release();
            }
        });
    }

    ObjectNode replyTo(ObjectNode request) {
        byte[] key = (prefix + StoreValues.canonicalText(request.path("key"))).getBytes(UTF_8);
        try {
            return switch (request.path("type").asString("")) {
                case "read" ->
                    Replies.of("read_ok")
                            .set(
                                    "value",
                                    read(key)
                                            .orElseThrow(StoreValues::missingKey)
                                            .value());
                case "write" -> {
                    transact(key, List.of(), put(key, request.get("value")));
                    yield Replies.of("write_ok");
                }
                case "cas" -> {
                    cas(
                            key,
                            request.path("from"),
                            request.get("to"),
                            request.path("create_if_not_exists").asBoolean(false));
                    yield Replies.of("cas_ok");
                }
                case "ts" -> Replies.of("ts_ok").put("ts", nextRevision(key));
                default -> throw new RpcError(RpcError.NOT_SUPPORTED, "the store knows read, write, cas and ts");
            };
        } catch (RpcError e) {
            if (!e.isDefinite()) {
                Background.announceSeldom(e.getMessage());
            }
            return Replies.error(e);
        }
    }

    /** Refuses what etcd would refuse, so that the error is definite. A transaction names its key three times. */
    private static PutOp put(byte[] key, JsonNode value) {
        byte[] json = Json.MAPPER.writeValueAsBytes(value);
        if (3L * key.length + json.length > MAX_PUT_BYTES) {
            throw new RpcError(RpcError.MALFORMED_REQUEST, "etcd cannot store " + json.length + " bytes in one key");
        }
        return new PutOp(new Put(key, json));
    }

    /** Every write raises etcd's revision, so it serves as a timestamp. */
    private long nextRevision(byte[] key) {
        return transact(key, List.of(), new PutOp(new Put(key, new byte[0])))
                .path("header")
                .path("revision")
                .asLong();
    }

    private Optional<Stored> read(byte[] key) {
        try {
            return storedIn(transact(key, List.of(), new RangeOp(key)).at(FIRST_RANGE));
        } catch (RpcError failure) {
            // Before 3.4.20 and 3.5.7, a full etcd refuses every transaction, but it serves plain reads.
            JsonNode range = gateway.call("kv/range", new Range(key));
            JsonNode check = gateway.call("kv/range", new Range(identityKey));
            if (hasIdentity(check) && check.at("/header/cluster_id").equals(range.at("/header/cluster_id"))) {
                return storedIn(range);
            }
            throw failure;
        }
    }

    private boolean hasIdentity(JsonNode range) {
        return firstEntry(range)
                .filter(entry -> Arrays.equals(entry.path("value").binaryValue(), identity))
                .isPresent();
    }

    /**
     * Carries out an operation if the store has its identity and the conditions hold. The result's first response is
     * that of the operation, or else the key's value.
     */
    private JsonNode transact(byte[] key, List<Compare> conditions, Op operation) {
        if (operation instanceof PutOp) {
            gateway.requireRoom();
        }
        var compare = new ArrayList<>(conditions);
        compare.add(new HasValue(identityKey, identity));
        JsonNode result = gateway.call(
                "kv/txn", new Txn(compare, List.of(operation), List.of(new RangeOp(key), new RangeOp(identityKey))));
        boolean isSameStore =
                result.path("succeeded").asBoolean(false) || hasIdentity(result.at("/responses/1/response_range"));
        if (!isSameStore) {
            String text = "etcd no longer has this cluster's data. If its data was moved, put it back. If it is lost,"
                    + " start a new cluster, with a new --data-dir on each machine";
            Background.announceSeldom(text);
            throw new RpcError(RpcError.ABORT, text);
        }
        return result;
    }

    /**
     * etcd compares bytes, but equal JSON values can differ in theirs. So this compares the values itself, and writes
     * only if the key's revision is still the same. Creating a key takes one request, because it assumes a free key.
     */
    private void cas(byte[] key, JsonNode from, JsonNode to, boolean mayCreate) {
        PutOp put = put(key, to);
        Optional<Stored> stored = mayCreate ? Optional.empty() : read(key);
        for (int attempt = 0; attempt < MAX_CAS_ATTEMPTS; attempt++) {
            if (stored.isPresent()) {
                StoreValues.requireEqual(stored.get().value(), from);
            } else if (!mayCreate) {
                throw StoreValues.missingKey();
            }
            var unchanged = new HasRevision(key, stored.map(Stored::revision).orElse(ABSENT));
            JsonNode result = transact(key, List.of(unchanged), put);
            if (result.path("succeeded").asBoolean(false)) {
                return;
            }
            stored = storedIn(result.at(FIRST_RANGE));
        }
        throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "other nodes keep writing this key");
    }

    private static Optional<JsonNode> firstEntry(JsonNode range) {
        return range.path("kvs").path(0).asOptional();
    }

    private static Optional<Stored> storedIn(JsonNode range) {
        return firstEntry(range)
                .map(entry -> new Stored(
                        Json.MAPPER.readTree(entry.path("value").binaryValue()),
                        entry.path("mod_revision").asLong()));
    }
}
