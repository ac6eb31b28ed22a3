package bench.workload;

import bench.checker.Checker;
import bench.checker.LagMeter;
import bench.checker.set.SetAction;
import bench.checker.set.SetChecker;
import bench.checker.set.SetLag;
import bench.edn.Notation;
import bench.edn.SetNotation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import node.Request;

/** What one node is told, all are to know in the end. */
final class BroadcastWorkload implements Workload<SetAction> {
    @Override
    public String name() {
        return "broadcast";
    }

    @Override
    public Client<SetAction> client(Options options) {
        return new BroadcastClient(Neighbours.in(options.topology(), options.nodeIds()), options.nodeIds());
    }

    @Override
    public Generator<SetAction> generator(Options options, RandomGenerator random) {
        return new SetGenerator(options, random, SetAction.Broadcast::new);
    }

    @Override
    public Checker<SetAction> checker(Options options) {
        return new SetChecker();
    }

    @Override
    public Optional<LagMeter<SetAction>> lagMeter() {
        return Optional.of(new SetLag());
    }

    @Override
    public Optional<ReadBack<SetAction>> readBack() {
        return Optional.of(new ReadBack<>(
                SetAction.Broadcast::new,
                number -> List.of(new SetAction.Read(null)),
                (read, number) -> read instanceof SetAction.Read(var values) && values.contains(number)));
    }

    @Override
    public SetAction withRecognisableValue(SetAction action) {
        return action instanceof SetAction.Broadcast(var value)
                ? new SetAction.Broadcast(Recognisable.shifted(value))
                : action;
    }

    @Override
    public Set<String> specificOptions() {
        return Set.of("--topology", Numbering.OPTION);
    }

    @Override
    public RequestRules<SetAction> requestRules(Options options) {
        return CommonRules.OF_SETS;
    }

    @Override
    public List<String> warmUpRequests() {
        return """
            {"type":"topology","topology":{"n0":["n1"],"n1":["n0"]}}
            {"type":"broadcast","message":1}
            {"type":"read"}
            """.lines().toList();
    }

    @Override
    public Notation<SetAction> notation() {
        return SetNotation.ofBroadcasts();
    }

    private static final class BroadcastClient extends Client<SetAction> {
        private record Topology(Map<String, List<String>> topology) implements Request<TopologyOk> {}

        private record TopologyOk() {}

        private record Broadcast(Object message) implements Request<BroadcastOk> {}

        private record BroadcastOk() {}

        private record Read() implements Request<ReadOk> {}

        private record ReadOk(List<?> messages) {}

        private final Map<String, List<String>> neighbours;
        private final List<String> originalNodes;

        BroadcastClient(Map<String, List<String>> neighbours, List<String> originalNodes) {
            this.neighbours = neighbours;
            this.originalNodes = originalNodes;
        }

        @Override
        public void setUp(String server) {
            var topology = new LinkedHashMap<>(neighbours);
            if (!originalNodes.contains(server)) {
                topology.put(server, List.of());
            }
            ask(server, new Topology(topology));
        }

        @Override
        public boolean changesNothing(SetAction action) {
            return action instanceof SetAction.Read;
        }

        @Override
        public SetAction invoke(String server, SetAction action) {
            return switch (action) {
                case SetAction.Read read ->
                    new SetAction.Read(ask(server, new Read()).messages());
                case SetAction.Broadcast(var message) -> {
                    ask(server, new Broadcast(message));
                    yield action;
                }
                case SetAction.Add add -> throw new IllegalArgumentException(add + " is not a broadcast operation");
            };
        }
    }
}
