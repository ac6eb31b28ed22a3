package bench.explain.pitfall;

/** How sure it is that a {@link Pitfall} does harm. The surest comes first. */
enum Certainty {
    /** A value did not arrive at all. */
    CERTAIN,
    /** A value arrived with other content. */
    LIKELY,
    /** The difference is often harmless, as that between a {@code Long} and an {@code Integer} is. */
    POSSIBLE,
    /** Only a cast would notice the difference, as that between a set and a list of the same elements. */
    ONLY_IF_CAST
}
