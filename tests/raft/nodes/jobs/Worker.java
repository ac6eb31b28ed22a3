package jobs;

import java.util.List;
import java.util.Optional;
import raft.ServiceClient;

class Worker {
    void main() {
        try (var queue = new ServiceClient(List.of("127.0.0.1:8080", "127.0.0.1:8081", "127.0.0.1:8082"))) {
            Optional<JobQueue.Job> job = queue.call(new JobQueue.Take()).job();
            if (job.isPresent()) {
                IO.println("working on " + job.get().text());
                queue.call(new JobQueue.Finish(job.get().id()));
            }
        }
    }
}
