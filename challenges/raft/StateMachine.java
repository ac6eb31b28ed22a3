/**
 * The thing that Raft replicates. Every node has a copy, and applies the same operations to it in the same order. Raft
 * looks into neither the operations nor the state, and a state machine knows nothing of terms, logs or other nodes.
 */
// tag::interface[]
interface StateMachine {
    /** Must be deterministic: the result and the next state depend only on the operation and the present state. */
    Result apply(Operation operation);

    /** Returns the whole state as text. Stage 8d puts that into its snapshots. */
    String save();

    /** Replaces the whole state with one that {@link #save} has returned, on this node or on another. */
    void restore(String saved);
}
// end::interface[]
