package org.alphadelta.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.alphadelta.app.Main;
import org.alphadelta.app.NodeWiring;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileDisk;

/**
 * Runs a node as {@code adn start} does, and counts its disk syncs and signature verifications.
 * LevelDB also syncs once per block, but those syncs are not counted.
 */
final class MeteredNode {
  /**
   * The system property that names the memory-mapped file in which the node publishes two 8-byte
   * counters: its disk syncs and its signature verifications.
   */
  private static final String FILE = "adn.bench.counts";

  private final ByteBuffer published;

  /**
   * The numbers of disk syncs and signature verifications that a node has performed since it
   * started.
   */
  record Counts(long syncs, long checks) {}

  private MeteredNode(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE)) {
      this.published = channel.map(FileChannel.MapMode.READ_WRITE, 0, 2 * Long.BYTES);
    }
  }

  public static void main(String[] arguments) throws IOException {
    MeteredNode meter = new MeteredNode(Path.of(System.getProperty(FILE, "")));
    Disk disk = InterceptedDisk.of(new FileDisk(), (operation, path) -> meter.used(operation));
    SignatureVerifier verifier = Ed25519.verifier();
    SignatureVerifier counting =
        (key, message, signature) -> {
          meter.count(Long.BYTES);
          return verifier.verify(key, message, signature);
        };
    System.exit(
        Main.node(Main.context(Shell.ofProcess()), NodeWiring.standard().with(disk).with(counting))
            .execute(arguments));
  }

  /**
   * Returns the JVM option that makes a node publish its numbers of disk syncs and signature
   * verifications in this file.
   */
  static String option(Path file) {
    return "-D" + FILE + "=" + file;
  }

  /**
   * Reads a node's current numbers of disk syncs and signature verifications from the file in which
   * it publishes them.
   */
  static Counts read(Path file) throws IOException {
    ByteBuffer counts = ByteBuffer.wrap(Files.readAllBytes(file));
    return new Counts(counts.getLong(), counts.getLong());
  }

  private void used(String operation) {
    if (operation.startsWith("sync")) {
      count(0);
    }
  }

  private synchronized void count(int offset) {
    published.putLong(offset, published.getLong(offset) + 1);
  }
}
