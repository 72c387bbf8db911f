package org.alphadelta.bench.measure;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.Terminal;

/**
 * Counts and delays all disk syncs of a node. Native LevelDB syncs past the JVM, so this class
 * preloads a library, {@code syncs.c}. That needs Linux and a C compiler.
 */
public record SyncMeter(LiveMember node) {
  /**
   * Builds the library, and returns the environment for the node. It is empty if that is impossible
   * here.
   */
  public Map<String, String> install() throws IOException {
    if (!Consumption.isAvailable()) {
      return Map.of();
    }
    Path source = sharedFile().resolveSibling("syncs.c");
    Path library = sharedFile().resolveSibling("syncs.so");
    Files.write(source, Resources.toByteArray(Resources.getResource("bench/syncs.c")));
    Files.write(sharedFile(), new byte[2 * Long.BYTES]);
    try {
      if (!Files.exists(library)) {
        SystemCommand.run(Terminal.words("cc -shared -fPIC -o %s %s -ldl", library, source));
      }
    } catch (IllegalStateException noCompiler) {
      return Map.of();
    }
    return Map.of("LD_PRELOAD", library.toString(), "SYNC_METER", sharedFile().toString());
  }

  /** Returns the syncs so far, or 0 if the node runs without the library. */
  long readSyncCount() throws IOException {
    return Files.exists(sharedFile()) ? mapSharedFile().getLong(0) : 0;
  }

  /** Makes each further sync of the running node take this much longer. */
  public void setDelay(int millis) throws IOException {
    if (readSyncCount() > 0) {
      mapSharedFile().putLong(Long.BYTES, millis);
    } else if (millis > 0) {
      throw OperatorError.usage(
          "--sync-delay-ms needs Linux, a C compiler (cc), and a temporary folder from which programs may run.");
    }
  }

  private ByteBuffer mapSharedFile() throws IOException {
    try (FileChannel file =
        FileChannel.open(sharedFile(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      return file.map(FileChannel.MapMode.READ_WRITE, 0, file.size())
          .order(ByteOrder.nativeOrder());
    }
  }

  private Path sharedFile() {
    return node.home().resolveSibling(node.name() + ".syncs");
  }
}
