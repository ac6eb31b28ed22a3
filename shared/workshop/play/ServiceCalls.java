package workshop.play;

import bench.checker.Checker;
import bench.checker.Findings;
import bench.edn.Notation;
import bench.history.History;
import bench.history.Op;
import bench.workload.Client;
import bench.workload.Generator;
import bench.workload.Options;
import bench.workload.RequestRules;
import bench.workload.Workload;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import node.Json;
import node.Request;
import node.RpcError;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Lets the clients of a run send a service's own requests. Nothing here knows which reply is right, so only {@link
 * Replicas} and the library's invariants can fail the run.
 *
 * @param requests the record of each request, by its type
 */
record ServiceCalls(Map<String, Class<? extends Record>> requests) implements Workload<ServiceCalls.Call> {
    /** The numbers in made-up requests repeat, so that one request finds the key or the id of another. */
    private static final int EXAMPLE_NUMBERS = 10;

    /**
     * A call is JSON and not a record, because it outlives the classes of one version of the source.
     *
     * @param fields those of the request, or of the reply once it has come; empty if there are none
     */
    record Call(@JsonIgnore String operationName, Optional<JsonNode> fields) implements Op.Named {
        static Call of(String type, JsonNode fields) {
            return new Call(type, Optional.of(fields).filter(each -> !each.isEmpty()));
        }
    }

    @Override
    public String name() {
        return "service";
    }

    /** @throws IllegalArgumentException if the call does not fit the service's records */
    private Record requestOf(Call call) {
        String type = call.operationName();
        if (!requests.containsKey(type)) {
            throw new IllegalArgumentException("The service has no request " + type + ".");
        }
        try {
            return Json.fromTree(call.fields().orElseGet(Json.MAPPER::createObjectNode), requests.get(type));
        } catch (JacksonException e) {
            throw new IllegalArgumentException(misfit(call, e), e);
        }
    }

    private String misfit(Call call, JacksonException problem) {
        String type = call.operationName();
        String field =
                problem.getPath().isEmpty() ? "" : problem.getPath().getFirst().getPropertyName();
        JsonNode example = ExampleRequests.of(requests.get(type), 1).path(field);
        return example.isMissingNode() || example.isNull()
                ? "These values do not fit " + type + ": " + problem.getOriginalMessage()
                : "The field " + field + " of " + type + " needs a value such as " + example + ".";
    }

    @Override
    public RequestRules<Call> requestRules(Options options) {
        return new RequestRules<>() {
            @Override
            public void check(Call call) {
                requestOf(call);
            }
        };
    }

    @Override
    public Client<Call> client(Options options) {
        return new ServiceClient();
    }

    @Override
    public Generator<Call> generator(Options options, RandomGenerator random) {
        List<String> types = List.copyOf(requests.keySet());
        var numbers = new HashMap<String, Integer>();
        return new Generator<>() {
            @Override
            public Call next(int process, long nowNanos) {
                String type = types.get(random.nextInt(types.size()));
                int number = numbers.merge(type, 1, (last, _) -> last % EXAMPLE_NUMBERS + 1);
                return Call.of(type, ExampleRequests.of(requests.get(type), number));
            }

            /** The replicas catch up in the quiet period. */
            @Override
            public boolean needsQuietPeriod() {
                return true;
            }
        };
    }

    @Override
    public Checker<Call> checker(Options options) {
        return new Checker<>() {
            @Override
            public Findings check(History<Call> history) {
                boolean hasSuccess = history.ops().stream().anyMatch(op -> op.type() == Op.Type.OK);
                return Findings.of(List.of(), hasSuccess ? null : "no request succeeded");
            }

            @Override
            public Set<String> anomalies() {
                return Set.of();
            }
        };
    }

    @Override
    public Notation<Call> notation() {
        return new Notation<>() {
            @Override
            public Class<Call> actions() {
                return Call.class;
            }

            @Override
            public List<String> names() {
                return List.copyOf(requests.keySet());
            }

            @Override
            public Call read(Op.Type type, String name, Object value, Map<String, Object> fields) {
                return Call.of(name, Json.MAPPER.valueToTree(value == null ? Map.of() : (Map<?, ?>) value));
            }

            @Override
            public Object value(Op.Type type, Call call) {
                return call.fields().orElse(null);
            }
        };
    }

    private final class ServiceClient extends Client<Call> {
        @Override
        public Call invoke(String server, Call call) {
            Record request;
            try {
                request = requestOf(call);
            } catch (IllegalArgumentException e) { // The source has changed, or the load has no value for a field.
                throw new RpcError(RpcError.MALFORMED_REQUEST, e.getMessage());
            }
            return Call.of(call.operationName(), Json.toTree(replyTo(server, request)));
        }

        @SuppressWarnings("unchecked") // Each of the service's records implements Request.
        private <M extends Record & Request<Record>> Record replyTo(String server, Record request) {
            return ask(server, (M) request);
        }

        /** A handler may refuse any request, with any code. */
        @Override
        public boolean isExpectedRefusal(RpcError error) {
            return error.code() != RpcError.TIMEOUT;
        }

        @Override
        public boolean isReusable() {
            return true;
        }
    }
}
