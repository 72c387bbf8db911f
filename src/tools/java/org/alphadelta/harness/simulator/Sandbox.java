package org.alphadelta.harness.simulator;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.leveldb.NativeLibrary;

/**
 * The way into the simulator. A sandbox loads a second copy of adn and Akka through {@link
 * ClassRewriter}, and runs programs from that copy, one at a time.
 *
 * <p>Only classes of the JDK and of other libraries are the same on both sides, so a program's
 * argument, result and exceptions must be of those. Keep a sandbox for many runs, because the first
 * ones also pay for loading and compiling its classes. Thread-safe.
 */
public final class Sandbox extends URLClassLoader {
  /**
   * The JVM options without which the simulator cannot schedule threads, or free those of a killed
   * process.
   */
  public static final List<String> JVM_OPTIONS =
      List.of(
          "--add-opens=java.base/java.lang=ALL-UNNAMED",
          "--add-opens=java.base/java.util.concurrent.locks=ALL-UNNAMED",
          "-Djdk.trackAllThreads=false");

  /** The code that may wait, start threads, or depend on the clock. */
  private static final List<String> COPIED =
      List.of(
          "org.alphadelta.",
          "akka.",
          "scala.",
          "com.google.common.",
          "com.google.thirdparty.",
          "org.slf4j.",
          "ch.qos.logback.",
          "org.awaitility.");

  private static final Map<List<Path>, Sandbox> SHARED = new ConcurrentHashMap<>();

  private final Object running = new Object();

  private Sandbox(URL[] first) {
    super("simulated", first, Sandbox.class.getClassLoader());
  }

  /**
   * Returns the sandbox that has these jars or class directories before its class path.
   *
   * @throws OperatorError if this JVM lacks {@link #JVM_OPTIONS}
   */
  public static Sandbox with(List<Path> jars) {
    return SHARED.computeIfAbsent(List.copyOf(jars), Sandbox::create);
  }

  /** Returns whether this JVM was started with {@link #JVM_OPTIONS}. */
  public static boolean fitsThisJvm() {
    return Stream.of(Thread.class, LockSupport.class)
        .allMatch(
            type -> type.getModule().isOpen(type.getPackageName(), Sandbox.class.getModule()));
  }

  private static Sandbox create(List<Path> jars) {
    if (!fitsThisJvm()) {
      throw OperatorError.usage(
          "The simulator needs these JVM options: " + String.join(" ", JVM_OPTIONS));
    }
    // Loading starts real threads, so it happens outside. The copy then notes the result in a run
    // of its own.
    new LoadNatives().apply("");
    Sandbox sandbox = new Sandbox(jars.stream().map(Sandbox::url).toArray(URL[]::new));
    sandbox.run(0, LoadNatives.class, "");
    return sandbox;
  }

  /**
   * Returns whether a thread is simulated. A node gives its threads a class loader below the
   * sandbox.
   */
  static boolean isSimulatedThread(Thread thread) {
    return thread.isVirtual()
        && Stream.iterate(thread.getContextClassLoader(), Objects::nonNull, ClassLoader::getParent)
            .anyMatch(loader -> loader.getClass().getName().equals(Sandbox.class.getName()));
  }

  private static URL url(Path jar) {
    try {
      return jar.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(e);
    }
  }

  static final class LoadNatives implements Function<String, Boolean> {
    @Override
    public Boolean apply(String unused) {
      if (LevelEngine.current() != LevelEngine.NATIVE) {
        throw OperatorError.usage(
            "The simulator needs LevelDB's native library, which this platform lacks. Use --on real.");
      }
      LevelEngine.NATIVE.load();
      return NativeLibrary.unpack(Ed25519::loadNative);
    }
  }

  /**
   * Runs a program as the first process of a new simulated machine, and then kills all processes
   * that are left.
   *
   * @param program a class with a constructor without parameters
   * @throws IllegalStateException if the program can never end, or escapes from the simulation
   */
  @SuppressWarnings("unchecked")
  public <A, R> R run(long seed, Class<? extends Function<A, R>> program, A argument) {
    synchronized (running) {
      try {
        Method run =
            loadClass(Simulation.class.getName())
                .getDeclaredMethod("run", long.class, Class.class, Object.class);
        run.setAccessible(true);
        return (R) run.invoke(null, seed, loadClass(program.getName()), argument);
      } catch (ReflectiveOperationException e) {
        Throwables.throwIfUnchecked(Objects.requireNonNullElse(e.getCause(), e));
        throw new IllegalStateException(e);
      }
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    String file = name.replace('.', '/') + ".class";
    URL source = findResource(file);
    if (source == null && COPIED.stream().anyMatch(name::startsWith)) {
      source = getParent().getResource(file);
    }
    if (source == null) {
      return super.loadClass(name, resolve);
    }
    try (InputStream in = source.openStream()) {
      byte[] bytes =
          isSimulator(name) ? in.readAllBytes() : ClassRewriter.rewrite(in.readAllBytes());
      String root = source.toString().replaceFirst("^jar:(.*)!/.*", "$1").replace(file, "");
      return defineClass(
          name,
          bytes,
          0,
          bytes.length,
          new CodeSource(URI.create(root).toURL(), (CodeSigner[]) null));
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static boolean isSimulator(String className) {
    return className.startsWith(Sandbox.class.getPackageName() + ".");
  }
}
