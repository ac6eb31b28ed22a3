package node;

/** An {@link RpcError} as a message. */
record ErrorReply(int code, String text) {
    static final String TYPE = "error";

    /** A peer's definite error becomes indefinite, because the handler may have changed something before it asked. */
    static ErrorReply ofRefusal(RpcError refusal) {
        return new ErrorReply(refusal.codeWhenUnhandled(), refusal.textWhenUnhandled());
    }

    /** The code is indefinite, because the handler may have changed something before it threw. */
    static ErrorReply ofBug(Throwable bug) {
        boolean isFromInitialiser = bug instanceof ExceptionInInitializerError && bug.getCause() != null;
        String text = isFromInitialiser ? "a static initialiser threw " + bug.getCause() : bug.toString();
        // A failed cast names class loaders with their hash codes, which would make two runs of one seed differ.
        return new ErrorReply(RpcError.CRASH, text.replaceAll("(loader '[^']*') @\\p{XDigit}+", "$1"));
    }
}
