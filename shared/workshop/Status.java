package workshop;

/** How far the learner is with one exercise. */
public enum Status {
    /** The file is still the starter. */
    NOT_STARTED,
    /** The file was edited, and has not passed yet. */
    STARTED,
    /** The file passed as it is now. */
    PASSED,
    /** An earlier version of the file passed. */
    CHANGED,
    /** The file does not exist. */
    MISSING
}
