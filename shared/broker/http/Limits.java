package broker.http;

import broker.api.Heap;
import broker.api.Names;

/** The limits on requests, and the checks that enforce them. */
final class Limits {
    static final int MAX_BODY_BYTES = 1 << 20;
    static final int MAX_RECORD_BYTES = 256 << 10;
    static final int MAX_RECORDS = 10_000;
    static final int MAX_WAIT_MILLIS = 30_000;
    static final int MAX_REQUESTS_IN_FLIGHT = 256;
    static final int MAX_LONG_POLLS = 256;
    static final int MAX_BODY_BYTES_IN_FLIGHT = Heap.BYTES_IN_FLIGHT / 4;

    private Limits() {}

    static String name(String what, String text) {
        if (!Names.isValid(text)) {
            throw Problem.badRequest("The name of a " + what + " must be " + Names.RULE + ".");
        }
        return text;
    }

    static long inRange(String what, long value, long min, long max) {
        if (value < min || value > max) {
            String range = max == Long.MAX_VALUE ? "at least " + min : "between " + min + " and " + max;
            throw Problem.badRequest("'" + what + "' must be " + range + ", but is " + value + ".");
        }
        return value;
    }

    static <T> T required(String what, T value) {
        if (value == null) {
            throw Problem.badRequest("'" + what + "' is missing.");
        }
        return value;
    }

    /** Refuses half of a surrogate pair, which JSON can express but UTF-8 cannot store. */
    static int utf8Length(String text) {
        int bytes = 0;
        int index = 0;
        while (index < text.length()) {
            int codePoint = text.codePointAt(index);
            if (codePoint < 0x80) {
                bytes += 1;
            } else if (codePoint < 0x800) {
                bytes += 2;
            } else if (codePoint > 0xFFFF) {
                bytes += 4;
            } else if (Character.isSurrogate((char) codePoint)) {
                throw Problem.badRequest("A key or value is not valid Unicode: it has an unpaired surrogate.");
            } else {
                bytes += 3;
            }
            index += Character.charCount(codePoint);
        }
        return bytes;
    }
}
