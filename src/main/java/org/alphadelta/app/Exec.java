package org.alphadelta.app;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.File;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Objects;
import org.alphadelta.core.Digits;
import org.alphadelta.operator.access.ProcessText;

/**
 * Replaces this process's program, as a shell's {@code exec} does. The process keeps its id, so a
 * service manager or a script that watches it notices nothing, and no parent has to stay behind.
 */
final class Exec {
  private static final int FIRST_OWN_DESCRIPTOR = 3;
  private static final int F_SETFD = 2;
  private static final int FD_CLOEXEC = 1;
  private static final int SIGHUP = 1;
  private static final int SIGTERM = 15;
  private static final MemorySegment SIG_DFL = MemorySegment.NULL;
  private static final MemorySegment SIG_IGN = MemorySegment.ofAddress(1);

  private Exec() {}

  /**
   * Runs a program with this process's environment and standard streams. No shutdown hook runs.
   * Returns only if that has failed, or if a signal has told this process to stop.
   */
  static void replaceProcess(List<String> command) {
    try (Arena arena = Arena.ofConfined()) {
      MethodHandle fcntl =
          findFunction(
              "fcntl",
              FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
              Linker.Option.firstVariadicArg(2));
      MethodHandle signal =
          findFunction("signal", FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS));
      MethodHandle execv = findFunction("execv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
      MemorySegment argv = encodeArgv(command, arena);
      // From here on, SIGTERM ends the process at once, and so cannot get lost with the JVM.
      signal.invoke(SIGTERM, SIG_DFL);
      signal.invoke(SIGHUP, SIG_IGN);
      for (String name : Objects.requireNonNull(new File("/dev/fd").list())) {
        if (Digits.toInt(name) >= FIRST_OWN_DESCRIPTOR) {
          fcntl.invoke(Digits.toInt(name), F_SETFD, FD_CLOEXEC);
        }
      }
      if (StopSignal.received().isEmpty()) {
        execv.invoke(argv.getAtIndex(ADDRESS, 0), argv);
      }
    } catch (Throwable failure) {
      throw new IllegalStateException("cannot run " + command.getFirst(), failure);
    }
  }

  /** Returns a pointer to each word, and then a null pointer. */
  private static MemorySegment encodeArgv(List<String> command, Arena arena) {
    MemorySegment argv = arena.allocate(ADDRESS, command.size() + 1L);
    for (int i = 0; i < command.size(); i++) {
      byte[] word = ProcessText.encodeArgument(command.get(i) + '\0');
      argv.setAtIndex(ADDRESS, i, arena.allocateFrom(JAVA_BYTE, word));
    }
    return argv;
  }

  @SuppressWarnings("restricted") // conf/jvm.options enables native access.
  private static MethodHandle findFunction(
      String name, FunctionDescriptor type, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
  }
}
