package broker.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.common.utils.Utils;

/** A record as HTTP and the export show it: bytes are text if they are valid UTF-8, and otherwise Base64. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JsonRecord(
        long offset, String key, String keyBase64, String value, String valueBase64, List<Header> headers) {

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Header(String name, String value, String valueBase64) {}

    /** At most one of the two is not null. */
    private record Shown(String text, String base64) {}

    public static JsonRecord of(long offset, LogRecord record) {
        var headers = new ArrayList<Header>();
        for (LogRecord.Header header : record.headers()) {
            Shown shown = show(header.value());
            headers.add(new Header(header.name(), shown.text(), shown.base64()));
        }
        Shown key = show(record.key());
        Shown value = show(record.value());
        return new JsonRecord(
                offset, key.text(), key.base64(), value.text(), value.base64(), headers.isEmpty() ? null : headers);
    }

    private static Shown show(ByteBuffer bytes) {
        if (bytes == null) {
            return new Shown(null, null);
        }
        try {
            return new Shown(UTF_8.newDecoder().decode(bytes.duplicate()).toString(), null);
        } catch (CharacterCodingException notText) {
            return new Shown(null, Base64.getEncoder().encodeToString(Utils.toArray(bytes)));
        }
    }
}
