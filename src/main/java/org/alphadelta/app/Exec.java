package org.alphadelta.app;

import java.io.File;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.core.Digits;
import org.alphadelta.operator.access.ProcessText;

/**
 * Replaces this process's program, as a shell's {@code exec} does. The process keeps its id, so a
 * service manager or a script that watches it notices nothing, and no parent has to stay behind.
 *
 * <p>It calls the C library through {@code java.lang.foreign}, by reflection, because javac accepts
 * that package only from Java 22 on. The calls below are the same in Java 21.
 */
final class Exec {
  private static final int FIRST_OWN_DESCRIPTOR = 3;
  private static final int F_SETFD = 2;
  private static final int FD_CLOEXEC = 1;
  private static final int SIGHUP = 1;
  private static final int SIGTERM = 15;
  private static final long SIG_DFL = 0;
  private static final long SIG_IGN = 1;

  private Exec() {}

  /**
   * Runs a program with this process's environment and standard streams. No shutdown hook runs.
   * Returns only if that has failed, or if a signal has told this process to stop.
   */
  static void replaceProcess(List<String> command) {
    try {
      MethodHandle fcntl = findFunction("fcntl", Optional.of(2), "INT", "INT", "INT", "INT");
      MethodHandle signal = findFunction("signal", Optional.empty(), "LONG", "INT", "LONG");
      MethodHandle execv = findFunction("execv", Optional.empty(), "INT", "LONG", "LONG");
      ByteBuffer argv = encodeArgv(command);
      // From here on, SIGTERM ends the process at once, and so cannot get lost with the JVM.
      signal.invokeWithArguments(SIGTERM, SIG_DFL);
      signal.invokeWithArguments(SIGHUP, SIG_IGN);
      for (String name : Objects.requireNonNull(new File("/dev/fd").list())) {
        if (Digits.toInt(name) >= FIRST_OWN_DESCRIPTOR) {
          fcntl.invokeWithArguments(Digits.toInt(name), F_SETFD, FD_CLOEXEC);
        }
      }
      if (StopSignal.received().isEmpty()) {
        execv.invokeWithArguments(argv.getLong(0), addressOf(argv));
        Reference.reachabilityFence(argv);
      }
    } catch (Throwable failure) {
      throw new IllegalStateException("cannot run " + command.getFirst(), failure);
    }
  }

  /** Returns a pointer to each word, a null pointer, and then the words, each ending in a zero. */
  private static ByteBuffer encodeArgv(List<String> command) throws ReflectiveOperationException {
    List<byte[]> words =
        command.stream().map(word -> ProcessText.encodeArgument(word + '\0')).toList();
    int pointers = (words.size() + 1) * Long.BYTES;
    ByteBuffer argv =
        ByteBuffer.allocateDirect(pointers + words.stream().mapToInt(word -> word.length).sum())
            .order(ByteOrder.nativeOrder());
    int next = pointers;
    for (int i = 0; i < words.size(); i++) {
      argv.putLong(i * Long.BYTES, addressOf(argv) + next).put(next, words.get(i));
      next += words.get(i).length;
    }
    return argv;
  }

  private static long addressOf(ByteBuffer buffer) throws ReflectiveOperationException {
    Class<?> segment = type("MemorySegment");
    return (long)
        segment
            .getMethod("address")
            .invoke(segment.getMethod("ofBuffer", Buffer.class).invoke(null, buffer));
  }

  /** {@code result} and {@code parameters} are INT or LONG. A pointer passes as a LONG. */
  private static MethodHandle findFunction(
      String name, Optional<Integer> firstVariadic, String result, String... parameters)
      throws ReflectiveOperationException {
    Object linker = type("Linker").getMethod("nativeLinker").invoke(null);
    Object library = type("Linker").getMethod("defaultLookup").invoke(linker);
    var address =
        (Optional<?>) type("SymbolLookup").getMethod("find", String.class).invoke(library, name);
    Object layouts = Array.newInstance(type("MemoryLayout"), parameters.length);
    for (int i = 0; i < parameters.length; i++) {
      Array.set(layouts, i, layout(parameters[i]));
    }
    Object descriptor =
        type("FunctionDescriptor")
            .getMethod("of", type("MemoryLayout"), layouts.getClass())
            .invoke(null, layout(result), layouts);
    Class<?> option = type("Linker$Option");
    Object options = Array.newInstance(option, firstVariadic.isPresent() ? 1 : 0);
    if (firstVariadic.isPresent()) {
      Array.set(
          options,
          0,
          option.getMethod("firstVariadicArg", int.class).invoke(null, firstVariadic.get()));
    }
    return (MethodHandle)
        type("Linker")
            .getMethod(
                "downcallHandle",
                type("MemorySegment"),
                type("FunctionDescriptor"),
                options.getClass())
            .invoke(linker, address.orElseThrow(), descriptor, options);
  }

  private static Object layout(String name) throws ReflectiveOperationException {
    return type("ValueLayout").getField("JAVA_" + name).get(null);
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("java.lang.foreign." + name);
  }
}
