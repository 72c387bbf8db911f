package org.alphadelta.signer.store;

import com.google.common.reflect.Reflection;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FileDisk;

/** The real disk. It reports each change before it happens, such as "sync FILE". */
final class WatchedDisk {
  private static final Set<String> CHANGES =
      Set.of("create", "write", "append", "sync", "rename", "syncDirectory", "delete");

  volatile Consumer<String> watcher = change -> {};
  final Disk disk = watch(Disk.class, new FileDisk(), "");

  /** Runs an action that fails at a change with this index. Returns false if it has fewer. */
  boolean failsAt(int index, Runnable action) {
    AtomicInteger left = new AtomicInteger(index);
    watcher =
        change -> {
          if (left.getAndDecrement() == 0) {
            throw new DiskFailure(change, Path.of(""), "injected");
          }
        };
    try {
      action.run();
      return false;
    } catch (DiskFailure injected) {
      return true;
    } finally {
      watcher = change -> {};
    }
  }

  private <T> T watch(Class<T> type, T real, Object file) {
    return Reflection.newProxy(
        type,
        (proxy, method, arguments) -> {
          if (CHANGES.contains(method.getName())) {
            watcher.accept(method.getName() + " " + file);
          }
          Object result = method.invoke(real, arguments);
          return result instanceof DiskFile opened
              ? watch(DiskFile.class, opened, Objects.requireNonNull(arguments)[0])
              : result;
        });
  }
}
