package org.alphadelta.harness;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFile;
import org.jspecify.annotations.Nullable;

/** A disk whose operations are announced before and after they happen, to fail or to delay them. */
public final class InterceptedDisk {
  private InterceptedDisk() {}

  /** {@code before} gets the name of the method and the file or directory that it is about. */
  public static Disk of(Disk real, BiConsumer<String, Path> before) {
    return of(real, before, (operation, path) -> {});
  }

  /** As {@link #of(Disk, BiConsumer)}; {@code after} is called when an operation has succeeded. */
  public static Disk of(
      Disk real, BiConsumer<String, Path> before, BiConsumer<String, Path> after) {
    return intercepted(Disk.class, new Interceptor(real, Path.of(""), before, after));
  }

  private static <T> T intercepted(Class<T> port, Interceptor interceptor) {
    return port.cast(
        Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, interceptor));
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
            ? intercepted(DiskFile.class, new Interceptor(opened, path, before, after))
            : result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }
  }
}
