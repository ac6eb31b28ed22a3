package broker.membership;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.scalecube.cluster.metadata.MetadataCodec;
import io.scalecube.cluster.transport.api.Message;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

/**
 * Encodes ScaleCube's messages, and the metadata that each member publishes, as JSON. ScaleCube's default is Java
 * serialization, which would let any sender create objects of any class in this process.
 */
final class JsonCodec implements MetadataCodec {
    /** The only classes that a message may carry. They are not public, so we can only name them. */
    private static final Pattern PAYLOADS = Pattern.compile("io\\.scalecube\\.cluster\\.[a-z]+\\."
            + "(PingData|SyncData|MembershipRecord|GossipRequest|GetMetadataRequest|GetMetadataResponse)");

    private static final JsonMapper MESSAGES = JsonMapper.builder()
            .changeDefaultVisibility(
                    visibility -> visibility.with(Visibility.NONE).withFieldVisibility(Visibility.ANY))
            .polymorphicTypeValidator(BasicPolymorphicTypeValidator.builder()
                    .allowIfSubType(PAYLOADS)
                    .build())
            .addMixIn(Message.class, TypedPayload.class)
            .build();

    /** Tells Jackson to write the class of a message's payload beside it. */
    private abstract static class TypedPayload {
        @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
        Object data;
    }

    static byte[] encode(Message message) {
        return MESSAGES.writeValueAsBytes(message);
    }

    /** Returns nothing for JSON that lacks a sender or a payload, which ScaleCube takes for granted. */
    static Optional<Message> decode(byte[] json) {
        return Optional.ofNullable(MESSAGES.readValue(json, Message.class))
                .filter(message -> message.headers() != null && message.sender() != null && message.data() != null);
    }

    static String toJson(Peer peer) {
        return JsonMapper.shared().writeValueAsString(peer);
    }

    static Peer toPeer(ByteBuffer metadata) {
        String json = StandardCharsets.UTF_8.decode(metadata.duplicate()).toString();
        return JsonMapper.shared().readValue(json, Peer.class);
    }

    /** ScaleCube insists that metadata is {@code Serializable}, so we hand it the text from {@link #toJson}. */
    @Override
    public ByteBuffer serialize(Object json) {
        return StandardCharsets.UTF_8.encode((String) json);
    }

    @Override
    public Object deserialize(ByteBuffer metadata) {
        return toPeer(metadata);
    }
}
