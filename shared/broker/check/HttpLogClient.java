package broker.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Uses one broker over HTTP. It never retries and remembers nothing, so the history shows exactly the replies. */
final class HttpLogClient implements LogClient {
    private static final int NOT_FOUND = 404;

    private final BrokerClient broker;

    HttpLogClient(BrokerProcess broker) {
        this.broker = broker.client().withTimeout(TIMEOUT);
    }

    @Override
    public long append(String topic, String value) {
        var append = new Api.Append(List.of(Api.NewRecord.to(PARTITION, value)), null, null);
        return broker.append(topic, append).getFirst().offset();
    }

    @Override
    public List<Api.StoredRecord> read(String topic, long offset) {
        try {
            return broker.read(topic, PARTITION, offset, Api.MAX_RECORDS).records();
        } catch (RequestException e) {
            if (e.status() == NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }

    @Override
    public void commit(Map<String, Long> offsets) {
        var list = new ArrayList<Api.CommittedOffset>();
        offsets.forEach((topic, offset) -> list.add(new Api.CommittedOffset(topic, PARTITION, offset)));
        broker.commit(GROUP, list);
    }

    @Override
    public Map<String, Long> committed(List<String> topics) {
        var offsets = new TreeMap<String, Long>();
        broker.committedOffsets(GROUP).forEach(committed -> offsets.put(committed.topic(), committed.offset()));
        offsets.keySet().retainAll(topics);
        return offsets;
    }
}
