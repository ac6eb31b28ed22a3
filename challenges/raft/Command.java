/** An operation in the log. Its session and sequence number identify it, and are the same in every retry. */
record Command(String session, long sequence, Operation operation) {}
