package tools.broker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * The CPU time that a process and each of its threads have used so far, as Linux reports it.
 *
 * @param total includes the threads that have ended
 * @param threads by thread id
 */
record CpuSample(Duration total, Map<String, ThreadTime> threads) {
    record ThreadTime(String name, Duration time) {}

    static boolean isSupported() {
        return Files.isReadable(Path.of("/proc/self/schedstat"));
    }

    static CpuSample of(long pid) throws IOException {
        Duration total = ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow(() -> new IOException("process " + pid + " has exited"));
        var threads = new HashMap<String, ThreadTime>();
        try (DirectoryStream<Path> tasks = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path task : tasks) {
                try {
                    threads.put(task.getFileName().toString(), read(task));
                } catch (IOException e) {
                    if (Files.exists(task)) { // otherwise the thread has just ended
                        throw e;
                    }
                }
            }
        }
        return new CpuSample(total, threads);
    }

    /** The first field of {@code schedstat} is the time on a CPU, in nanoseconds. */
    private static ThreadTime read(Path task) throws IOException {
        String name = Files.readString(task.resolve("comm"), StandardCharsets.ISO_8859_1);
        String nanos = Files.readString(task.resolve("schedstat")).split(" ")[0];
        return new ThreadTime(name.strip(), Duration.ofNanos(Long.parseLong(nanos)));
    }

    /** Returns the time used since an earlier sample of the same process, for every activity. */
    Map<Activity, Duration> since(CpuSample earlier) {
        var used = new EnumMap<Activity, Duration>(Activity.class);
        for (Activity activity : Activity.values()) {
            used.put(activity, Duration.ZERO);
        }
        threads.forEach((id, thread) -> {
            ThreadTime before = earlier.threads.getOrDefault(id, new ThreadTime(thread.name(), Duration.ZERO));
            used.merge(Activity.of(thread.name()), thread.time().minus(before.time()), Duration::plus);
        });
        Duration ofLiveThreads = used.values().stream().reduce(Duration.ZERO, Duration::plus);
        Duration ofEndedThreads = total.minus(earlier.total).minus(ofLiveThreads);
        if (ofEndedThreads.isPositive()) { // the total is rounded to clock ticks, so it can be the smaller one
            used.merge(Activity.OTHER, ofEndedThreads, Duration::plus);
        }
        return used;
    }
}
