package workshop.judge;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

class WorkerProcessTest {
    /** The limit on processor time ends a node that would take hours. The sandbox's own process uses none. */
    @Test
    @FullRun
    void theProcessorTimeOfASandboxIsThatOfItsJvm(@TempDir Path folder) throws IOException {
        Sandboxes.require();
        var idle = new CompletableFuture<Void>();
        WorkerProcess worker = WorkerProcess.start(folder, Isolation.SANDBOX, new WorkerProcess.Listener() {
            @Override
            public void onReply(WorkerProcess sender, WorkerProtocol.Reply reply) {
                if (reply instanceof WorkerProtocol.Idle) {
                    idle.complete(null);
                }
            }

            @Override
            public void onExit(WorkerProcess sender) {
                idle.completeExceptionally(new AssertionError(sender.lastOutput()));
            }
        });
        try {
            Submission submission = EchoNodes.submission(EchoNodes.BROKEN);
            worker.send(new WorkerProtocol.Judge(submission, false, Optional.empty(), Optional.empty()));
            idle.join();

            assertTrue(worker.cpuTime().compareTo(Duration.ofMillis(100)) > 0);
        } finally {
            worker.kill();
        }
    }
}
