package sim.event;

import tools.jackson.databind.JsonNode;

/** Estimates how much heap a trace's events take, and compares it with a limit. */
final class MemoryBudget {
    private static final int EVENT_BYTES = 48;
    private static final int MESSAGE_BYTES = 200;
    private static final int CONTAINER_BYTES = 160;
    private static final int FIELD_BYTES = 40;
    private static final int STRING_BYTES = 56;
    private static final int NUMBER_BYTES = 24;

    private long remainingBytes;

    MemoryBudget(long limitBytes) {
        this.remainingBytes = limitBytes;
    }

    /** Charges for an event, and returns whether the event still fits. */
    boolean admit(Event event) {
        remainingBytes -= EVENT_BYTES + payloadBytes(event);
        return remainingBytes >= 0;
    }

    private static long payloadBytes(Event event) {
        return switch (event) {
            case Event.Sent sent -> MESSAGE_BYTES + jsonBytes(sent.content().body());
            case Event.Logged logged -> STRING_BYTES + logged.line().length();
            default -> 0;
        };
    }

    private static long jsonBytes(JsonNode value) {
        if (value.isString()) {
            return STRING_BYTES + value.stringValue().length();
        }
        if (!value.isContainer()) {
            return NUMBER_BYTES;
        }
        long bytes = CONTAINER_BYTES + (value.isObject() ? (long) FIELD_BYTES * value.size() : 0);
        for (JsonNode child : value) {
            bytes += jsonBytes(child);
        }
        return bytes;
    }
}
