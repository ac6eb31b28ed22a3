///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/parts/GalleryNode.java
//SOURCES ../../../gallery/nodes/messages/RegisterMessages.java
//MAIN RegisterNode

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import node.Loop;
import node.Request;
import node.RpcError;

/** One register. A majority has each write before it ends, but one that is read from a majority may be on one node only. */
final class RegisterNode extends GalleryNode implements RegisterMessages {
    record Version(long time, Long value) {}

    record Get() implements Request<GetOk> {}

    record GetOk(Version version) {}

    record Put(Version version) implements Request<PutOk> {}

    record PutOk() {}

    private Version latest = new Version(0, null);
    private long time; // of the first node, which orders all writes

    RegisterNode() {
        on(Read.class, m -> {
            var versions = majority(new Get()).stream().map(GetOk::version);
            var value = versions.max(Comparator.comparing(Version::time))
                    .orElseThrow()
                    .value();
            if (value == null) throw new RpcError(RpcError.KEY_DOES_NOT_EXIST, "nothing was written");
            return new ReadOk(value);
        });
        on(Write.class, m -> {
            if (!id().equals(nodes().getFirst())) return rpc(nodes().getFirst(), m);
            majority(new Put(new Version(++time, m.value())));
            return new WriteOk();
        });
        on(Get.class, m -> new GetOk(latest));
        on(Put.class, m -> {
            if (m.version().time() > latest.time()) latest = m.version();
            return new PutOk();
        });
    }

    private <M extends Record & Request<R>, R extends Record> List<R> majority(M question) {
        var answers = new ArrayList<R>();
        Loop.Await<List<R>> majority = promise();
        for (var node : nodes())
            go(() -> {
                answers.add(rpc(node, question));
                if (answers.size() == nodes().size() / 2 + 1) majority.complete(List.copyOf(answers));
            });
        return majority.get();
    }
}
