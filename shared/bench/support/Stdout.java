package bench.support;

import bench.process.Platform;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** What we print on, which remembers what went wrong: nobody who prints asks. */
public final class Stdout extends FilterOutputStream {
    private String problem;

    public Stdout(OutputStream out) {
        super(out);
    }

    /** Why something that was printed did not arrive, though there is somebody who would read it. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            out.write(bytes, from, length);
        } catch (IOException e) {
            if (problem == null && !Platform.current().isClosedPipe(e.getMessage())) problem = e.getMessage();
            throw e;
        }
    }
}
