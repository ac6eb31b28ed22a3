//SOURCES GalleryNode.java

import java.util.HashMap;
import java.util.Map;
import node.Request;

/** The leader holds every string, and the other nodes forward requests to it. */
abstract class PrimaryStoreNode extends GalleryNode {
    record Get(String key) implements Request<GetOk> {}

    record GetOk(String value) {}

    record Put(String key, String value) implements Request<PutOk> {}

    record PutOk() {}

    record Append(String key, String value) implements Request<AppendOk> {}

    record AppendOk() {}

    private final Map<String, String> values = new HashMap<>();

    PrimaryStoreNode() {
        on(Get.class, get -> isLeader() ? new GetOk(values.getOrDefault(get.key(), "")) : rpc(leader(), get));
        on(Put.class, put -> isLeader() ? apply(put) : rpc(leader(), put));
        on(Append.class, append -> isLeader() ? apply(append) : forward(append));
    }

    AppendOk forward(Append append) {
        return rpc(leader(), append);
    }

    private PutOk apply(Put put) {
        values.put(put.key(), put.value());
        return new PutOk();
    }

    private AppendOk apply(Append append) {
        values.merge(append.key(), append.value(), String::concat);
        return new AppendOk();
    }
}
