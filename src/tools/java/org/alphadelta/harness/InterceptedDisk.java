package org.alphadelta.harness;

import com.google.common.reflect.Reflection;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.jspecify.annotations.Nullable;

/** Wraps a disk and calls hooks around each operation, so that a test can fail or delay it. */
public final class InterceptedDisk {
  private InterceptedDisk() {}

  /**
   * Wraps a disk. {@code before} receives the name of each method and the path that it works on.
   */
  public static Disk of(Disk real, BiConsumer<String, Path> before) {
    return of(real, before, (operation, path) -> {});
  }

  /**
   * Wraps a disk like {@link #of(Disk, BiConsumer)}, and calls {@code after} when an operation
   * succeeds.
   */
  public static Disk of(
      Disk real, BiConsumer<String, Path> before, BiConsumer<String, Path> after) {
    return Reflection.newProxy(Disk.class, new Interceptor(real, Path.of(""), before, after));
  }

  private record Interceptor(
      Object real, Path file, BiConsumer<String, Path> before, BiConsumer<String, Path> after)
      implements InvocationHandler {
    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws Throwable {
      Path path = arguments != null && arguments[0] instanceof Path first ? first : file;
      before.accept(method.getName(), path);
      try {
        Object result = method.invoke(real, arguments);
        after.accept(method.getName(), path);
        return result instanceof DiskFile opened
            ? Reflection.newProxy(DiskFile.class, new Interceptor(opened, path, before, after))
            : result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }
  }
}
