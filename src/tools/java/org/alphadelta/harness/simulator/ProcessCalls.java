package org.alphadelta.harness.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.OperatingSystemMXBean;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.app.StopSignal;
import org.alphadelta.core.ProcessLocal;
import org.alphadelta.node.config.Launcher;
import org.jspecify.annotations.Nullable;

/**
 * What a program learns about its process and its machine, and how it starts and ends processes.
 */
public final class ProcessCalls {

  private static final int CORES = 2;

  /** What a JVM reports for a node's default heap. */
  private static final long HEAP_BYTES = 168L << 20;

  private ProcessCalls() {}

  @Replaces(ProcessBuilder.class)
  public static Process start(ProcessBuilder self) throws IOException {
    return new Exec(self).start();
  }

  @Replaces(ProcessHandle.class)
  public static ProcessHandle current() {
    return SimulatedProcess.current().toHandle();
  }

  @Replaces(ProcessHandle.class)
  public static Optional<ProcessHandle> of(long pid) {
    return Simulation.current().process(pid).map(Process::toHandle);
  }

  @Replaces(ProcessLocal.class)
  public static Object get(ProcessLocal<?> self) {
    return SimulatedProcess.current().processLocalValue(self, self.initial());
  }

  @Replaces(System.class)
  public static void exit(int code) {
    SimulatedProcess.current().exit(code);
    neverReturn();
  }

  @Replaces(Runtime.class)
  public static void halt(Runtime self, int code) {
    SimulatedProcess.current().halt(code);
    neverReturn();
  }

  /** The real signals belong to the JVM that runs the simulation. */
  @Replaces(StopSignal.class)
  public static void installHandlers() {}

  @Replaces(StopSignal.class)
  public static Optional<StopSignal> received() {
    return SimulatedProcess.current().stopSignal;
  }

  static void neverReturn() {
    new WaitList().awaitUninterruptibly(WaitList.FOREVER, () -> false);
  }

  @Replaces(Runtime.class)
  public static void addShutdownHook(Runtime self, Thread hook) {
    SimulatedProcess.current().requireNotExiting();
    SimulatedProcess.current().shutdownHooks.add(hook);
  }

  @Replaces(Runtime.class)
  public static boolean removeShutdownHook(Runtime self, Thread hook) {
    SimulatedProcess.current().requireNotExiting();
    return SimulatedProcess.current().shutdownHooks.remove(hook);
  }

  @Replaces(System.class)
  public static Map<String, String> getenv() {
    return SimulatedProcess.current().environment;
  }

  @Replaces(System.class)
  public static @Nullable String getenv(String name) {
    return getenv().get(name);
  }

  @Replaces(System.class)
  public static @Nullable String getProperty(String key) {
    return getProperty(key, null);
  }

  @Replaces(System.class)
  public static @Nullable String getProperty(String key, @Nullable String fallback) {
    return SimulatedProcess.current()
        .properties
        // A node that takes this over from the tool would replace the whole simulation by a real
        // node.
        .getOrDefault(
            key, key.equals(Launcher.CHOSEN) ? fallback : System.getProperty(key, fallback));
  }

  @Replaces(System.class)
  public static @Nullable String setProperty(String key, String value) {
    return SimulatedProcess.current().properties.put(key, value);
  }

  @Replaces(System.class)
  public static PrintStream out() {
    return new PrintStream(SimulatedProcess.current().output.out(), true, UTF_8);
  }

  @Replaces(System.class)
  public static PrintStream err() {
    return new PrintStream(SimulatedProcess.current().output.err(), true, UTF_8);
  }

  /** Only the log opens a descriptor, that of standard error. */
  @Replaces(value = FileOutputStream.class, name = Replaces.CONSTRUCTOR)
  public static FileOutputStream standardError(FileDescriptor descriptor) {
    return new FileOutputStream(new FileDescriptor()) {
      @Override
      public void write(byte[] bytes) throws IOException {
        SimulatedProcess.current().output.err().write(bytes);
      }
    };
  }

  @Replaces(System.class)
  public static void setOut(PrintStream unused) {}

  @Replaces(System.class)
  public static void setErr(PrintStream unused) {}

  @Replaces(System.class)
  public static @Nullable Console console() {
    return null;
  }

  @Replaces(Runtime.class)
  public static int availableProcessors(Runtime self) {
    return CORES;
  }

  @Replaces(Runtime.class)
  public static long maxMemory(Runtime self) {
    return HEAP_BYTES;
  }

  @Replaces(ManagementFactory.class)
  public static List<MemoryPoolMXBean> getMemoryPoolMXBeans() {
    return List.of();
  }

  @Replaces(ManagementFactory.class)
  public static List<GarbageCollectorMXBean> getGarbageCollectorMXBeans() {
    return List.of();
  }

  /** The node then takes its file descriptors for unlimited. */
  @Replaces(ManagementFactory.class)
  public static @Nullable OperatingSystemMXBean getOperatingSystemMXBean() {
    return null;
  }
}
