package org.alphadelta.app;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.core.ProcessLocal;
import org.alphadelta.core.PublicText;
import org.jspecify.annotations.Nullable;

/**
 * The signals that stop a node or a signer. SIGHUP is not among them, because a closed terminal and
 * log rotation send it, and neither means that a validator should stop.
 */
public enum StopSignal {
  SIGINT,
  SIGTERM;

  private static final ProcessLocal<AtomicReference<@Nullable StopSignal>> FIRST =
      new ProcessLocal<>(AtomicReference::new);

  /**
   * Makes this process ignore SIGHUP, and remember the signal that stops it. The shutdown hooks and
   * the exit codes stay those of any JVM. Does nothing if the JVM runs with {@code -Xrs}.
   */
  public static void installHandlers() {
    installHandler("HUP", () -> {});
    installHandler("INT", SIGINT::exitProcess);
    installHandler("TERM", SIGTERM::exitProcess);
  }

  /** Returns the first signal that has told this process to stop. */
  public static Optional<StopSignal> received() {
    return Optional.ofNullable(FIRST.get().get());
  }

  /** Returns the reason for the log and the journal. Readers match its first three words. */
  PublicText describeStop() {
    return switch (this) {
      case SIGINT -> PublicText.of("told to stop by SIGINT");
      case SIGTERM -> PublicText.of("told to stop by SIGTERM");
    };
  }

  int exitCode() {
    return this == SIGINT ? 130 : 143;
  }

  private void exitProcess() {
    if (FIRST.get().compareAndSet(null, this)) {
      System.exit(exitCode());
    }
  }

  /**
   * Java's only API for signals is in the module jdk.unsupported (JEP 260). It is called by
   * reflection, because javac's warning about it cannot be suppressed.
   */
  private static void installHandler(String name, Runnable action) {
    InvocationHandler call =
        (proxy, method, arguments) -> {
          action.run();
          return null;
        };
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      signal
          .getMethod("handle", signal, handler)
          .invoke(
              null,
              signal.getConstructor(String.class).newInstance(name),
              Proxy.newProxyInstance(
                  StopSignal.class.getClassLoader(), new Class<?>[] {handler}, call));
    } catch (ReflectiveOperationException e) {
      boolean isLeftToSystem = e.getCause() instanceof IllegalArgumentException;
      if (!isLeftToSystem) {
        throw new IllegalStateException("cannot handle SIG" + name, e);
      }
    }
  }
}
