package node;

import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Jackson's mapper, which also reports the values that a node keeps as JSON: in a store, in a log or on its disk. */
final class ObservedMapper extends JsonMapper {
    private static final long serialVersionUID = 1;

    ObservedMapper(JsonMapper.Builder settings) {
        super(settings);
    }

    @Override
    public <T extends JsonNode> T valueToTree(Object value) {
        return Observers.write(value, () -> super.valueToTree(value));
    }

    @Override
    public String writeValueAsString(Object value) {
        return Observers.write(value, () -> super.writeValueAsString(value));
    }

    @Override
    public byte[] writeValueAsBytes(Object value) {
        return Observers.write(value, () -> super.writeValueAsBytes(value));
    }

    @Override
    public <T> T treeToValue(JsonNode json, Class<T> type) {
        return Observers.read(json, type, () -> super.treeToValue(json, type));
    }

    @Override
    public <T> T treeToValue(JsonNode json, JavaType type) {
        return Observers.read(json, type.getRawClass(), () -> super.treeToValue(json, type));
    }

    @Override
    public <T> T readValue(String json, Class<T> type) {
        return Observers.read(json, type, () -> super.readValue(json, type));
    }

    @Override
    public <T> T readValue(String json, TypeReference<T> type) {
        return Observers.read(json, constructType(type).getRawClass(), () -> super.readValue(json, type));
    }

    @Override
    public <T> T readValue(byte[] json, Class<T> type) {
        return Observers.read(json, type, () -> super.readValue(json, type));
    }

    @Override
    public <T> T readValue(byte[] json, TypeReference<T> type) {
        return Observers.read(json, constructType(type).getRawClass(), () -> super.readValue(json, type));
    }
}
