package org.alphadelta.bench.measure;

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
import org.alphadelta.core.crypto.Ed25519;

/** Runs a node as {@code adn start} does, and counts its signature verifications. */
public final class MeteredNode {
  /**
   * The system property that names the memory-mapped file in which the node publishes the count.
   */
  private static final String FILE = "adn.bench.counts";

  private final ByteBuffer published;

  private MeteredNode(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE)) {
      this.published = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
    }
  }

  public static void main(String[] arguments) throws IOException {
    MeteredNode meter = new MeteredNode(Path.of(System.getProperty(FILE, "")));
    SignatureVerifier verifier = Ed25519.verifier();
    SignatureVerifier counting =
        (key, message, signature) -> {
          meter.incrementCount();
          return verifier.verify(key, message, signature);
        };
    System.exit(
        Main.node(Main.context(Shell.ofProcess()), NodeWiring.standard().with(counting))
            .execute(arguments));
  }

  /** Returns the JVM option that makes a node publish its count in this file. */
  public static String jvmOption(Path file) {
    return "-D" + FILE + "=" + file;
  }

  static long readVerificationCount(Path file) throws IOException {
    return ByteBuffer.wrap(Files.readAllBytes(file)).getLong();
  }

  private synchronized void incrementCount() {
    published.putLong(0, published.getLong(0) + 1);
  }
}
