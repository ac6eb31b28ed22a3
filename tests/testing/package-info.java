/**
 * Helpers that all tests share.
 *
 * <p>Test classes run in parallel. These annotations change when and where:
 *
 * <ul>
 *   <li>{@code @Tag("long")}: the test belongs to {@code test-long}, and runs in a forked JVM. Only that JVM uses the
 *       optimising compiler.
 *   <li>{@link testing.FullRun}: a long test that only the full run makes. The gate must have another test of the same
 *       feature. A parameterised test chooses the gate's rows with {@link testing.Matrix}.
 *   <li>{@link testing.RealTime}: a long test that mostly waits for brokers or other processes.
 *   <li>{@code @Tag("browser")}: the test needs Chromium. It is in {@code tests/browser}, which only {@code test-book}
 *       runs.
 *   <li>{@code @Order(1)}: the class starts early, because it is among the slowest.
 *   <li>{@code @Isolated}: the class has its JVM to itself, for example because it sets system properties. Its long
 *       tests run in the JVM of the real-time tests.
 * </ul>
 *
 * <p>To start a JVM from a test, use {@link testing.Jvm}. When all long tests run, such a JVM starts from a
 * {@link testing.ClassArchive}.
 */
package testing;
