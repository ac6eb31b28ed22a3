package node;

/** Passes a purpose through {@link Node#after}, where an overload could clash with a method of a subclass. */
record TimerTask(TimerPurpose purpose, Runnable task) implements Runnable {
    static TimerPurpose purposeOf(Runnable task) {
        return task instanceof TimerTask timerTask ? timerTask.purpose : new TimerPurpose.DelayedTask();
    }

    @Override
    public void run() {
        task.run();
    }
}
