package org.alphadelta.genesis;

import java.util.Locale;
import java.util.Optional;

/**
 * Reports that the Java heap is too small for a genesis. This is a local problem, not a peer's
 * fault. All sizes are in bytes.
 */
public record HeapShortage(long genesis, long found, long needed) {
  private static final long MIB = 1L << 20;

  /** The heap in bytes that a node needs even if its genesis has no accounts. */
  private static final long BASE = 32 * MIB;

  /**
   * The bytes of heap needed at start-up for each byte of the genesis files. The factor is high
   * because the node verifies the genesis by generating it again.
   */
  private static final long AT_START = 16;

  /** The bytes of heap that a running node uses for each byte of the genesis files. */
  private static final long RUNNING = 6;

  /**
   * The maximum percentage of the heap that a running node may use for its peers' connections and
   * messages.
   */
  public static final int MAX_FOR_PEERS = 50;

  /**
   * Sets the safety margin of a recommended heap size: 1/20 is added to the heap that the node
   * needs. The margin is necessary because the JVM reserves about 1/30 of the heap for the garbage
   * collector.
   */
  private static final long RESERVE = 20;

  /** The smallest margin in bytes: one survivor space, as the launcher sizes it. */
  private static final long MIN_RESERVE = 16 * MIB;

  /**
   * Checks whether {@code heap} bytes suffice for Alpha and Delta genesis files that total {@code
   * genesis} bytes. Returns empty if they do.
   */
  public static Optional<HeapShortage> of(long genesis, long heap) {
    long running = (BASE + RUNNING * genesis) * 100 / (100 - MAX_FOR_PEERS);
    long needed = Math.max(BASE + AT_START * genesis, running);
    return heap < needed ? Optional.of(new HeapShortage(genesis, heap, needed)) : Optional.empty();
  }

  public String sentence() {
    return String.format(
        Locale.ROOT,
        "java heap: found %d MB, expected at least %d MB for a genesis of %d MB;"
            + " start with ADN_JAVA_OPTS=-Xmx%dm",
        found / MIB,
        megabytes(needed),
        megabytes(genesis),
        xmxMib(needed));
  }

  /** Returns the value of {@code -Xmx} in MiB that gives a node this many usable bytes. */
  public static long xmxMib(long usableBytes) {
    return megabytes(usableBytes + Math.max(MIN_RESERVE, usableBytes / RESERVE));
  }

  private static long megabytes(long bytes) {
    return (bytes + MIB - 1) / MIB;
  }
}
