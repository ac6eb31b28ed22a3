package broker.kafka;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/** Shows tests of other packages which Kafka requests the broker serves. */
public final class ServedRequests {
    private ServedRequests() {}

    /** Returns entries such as {@code FETCH v11}. */
    public static List<String> withVersions() {
        var served = new ArrayList<String>();
        for (ApiKeys api : ApiKeys.values()) {
            for (short version : api.allVersions()) {
                if (Versions.supports(api, version)) {
                    served.add(api.name() + " v" + version);
                }
            }
        }
        return served;
    }
}
