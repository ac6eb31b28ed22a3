package bench.run;

import bench.task.Task;
import bench.workload.Workload;

/**
 * A workload as a stage poses it, for a test's {@code WorkloadCheck}.
 *
 * @param isAudited see {@link Trial#isAudited}
 */
public record StageWorkload(Workload<?> workload, Task task, boolean isAudited) {}
