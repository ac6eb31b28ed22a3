package broker.storage;

import broker.api.FatalException;
import java.nio.file.Path;

/** A file does not hold what the broker wrote to it. */
public final class DamageException extends FatalException {
    private static final long serialVersionUID = 1;

    private final String finding;

    /** @param problem completes a sentence whose subject is the file */
    DamageException(Path file, String problem) {
        super("The data directory is damaged: " + file + " " + problem
                + ". Move the directory away and start this broker with the same node id, address and ports, and with"
                + " --seeds: it then copies the data from the other replicas. If they do not form a majority,"
                + " `./jbang 7 --export DIR` prints the records that are left.");
        this.finding = file + " " + problem;
    }

    /** Returns what is wrong, without the advice. */
    public String finding() {
        return finding;
    }
}
