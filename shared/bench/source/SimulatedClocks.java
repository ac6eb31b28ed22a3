package bench.source;

import static bench.source.Replaces.Kind.CONSTRUCTOR;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.TimeZone;
import sim.runtime.NodeEnvironment;

/** The JDK's clocks as a simulated node sees them. Its time zone is UTC, so that a run is the same on every machine. */
public final class SimulatedClocks {
    /** A real {@code nanoTime} is far from zero, and code often uses zero to mean "long ago". */
    private static final Duration UPTIME_AT_START = Duration.ofDays(1);

    private enum WallClock implements InstantSource {
        OF_CALLING_NODE;

        @Override
        public Instant instant() {
            return NodeEnvironment.current().now();
        }
    }

    private SimulatedClocks() {}

    @Replaces(System.class)
    public static long currentTimeMillis() {
        return system().millis();
    }

    @Replaces(System.class)
    public static long nanoTime() {
        return UPTIME_AT_START.toNanos() + NodeEnvironment.current().elapsedNanos();
    }

    @Replaces(InstantSource.class)
    public static InstantSource system() {
        return WallClock.OF_CALLING_NODE;
    }

    @Replaces(Clock.class)
    public static Clock system(ZoneId zone) {
        return system().withZone(zone);
    }

    @Replaces(Clock.class)
    public static Clock systemUTC() {
        return system(ZoneOffset.UTC);
    }

    @Replaces(Clock.class)
    public static Clock systemDefaultZone() {
        return system(systemDefault());
    }

    @Replaces(Clock.class)
    public static Clock tickMillis(ZoneId zone) {
        return Clock.tick(system(zone), Duration.ofMillis(1));
    }

    @Replaces(Clock.class)
    public static Clock tickSeconds(ZoneId zone) {
        return Clock.tick(system(zone), Duration.ofSeconds(1));
    }

    @Replaces(Clock.class)
    public static Clock tickMinutes(ZoneId zone) {
        return Clock.tick(system(zone), Duration.ofMinutes(1));
    }

    @Replaces(ZoneId.class)
    public static ZoneId systemDefault() {
        return ZoneId.of("UTC");
    }

    @Replaces(value = Date.class, kind = CONSTRUCTOR)
    public static Date newDate() {
        return new Date(currentTimeMillis());
    }

    @Replaces(value = GregorianCalendar.class, kind = CONSTRUCTOR)
    public static GregorianCalendar newCalendar() {
        return newCalendar(TimeZone.getTimeZone(systemDefault()));
    }

    @Replaces(value = GregorianCalendar.class, kind = CONSTRUCTOR)
    public static GregorianCalendar newCalendar(TimeZone zone) {
        var calendar = new GregorianCalendar(zone, Locale.ROOT);
        calendar.setTimeInMillis(currentTimeMillis());
        return calendar;
    }

    @Replaces(Calendar.class)
    public static Calendar getInstance() {
        return newCalendar();
    }

    @Replaces(Calendar.class)
    public static Calendar getInstance(TimeZone zone) {
        return newCalendar(zone);
    }
}
