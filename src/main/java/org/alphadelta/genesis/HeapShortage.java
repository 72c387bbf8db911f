package org.alphadelta.genesis;

import java.util.Locale;
import java.util.Optional;

/**
 * Reports that the Java heap is too small for a genesis. This is a local problem, not a peer's
 * fault. All sizes are in bytes.
 */
public record HeapShortage(long genesis, long found, long needed) {
  private static final long MIB = 1L << 20;

  /** The heap that a node needs without any accounts. */
  private static final long BASE = 32 * MIB;

  /**
   * The heap needed at start-up per byte of genesis, because the node regenerates and compares it.
   */
  private static final long AT_START = 16;

  /** The heap that a running node keeps per byte of genesis. */
  private static final long RUNNING = 6;

  /** The maximum share of the heap, in percent, that peers may use once the node has started. */
  public static final int MOST_FOR_PEERS = 50;

  /**
   * The recommended heap is a twentieth larger than needed, because the JVM reserves a thirtieth
   * for the garbage collector.
   */
  private static final long RESERVE = 20;

  /**
   * Returns the shortage if the heap is too small for a genesis pair whose two genesis files total
   * {@code genesis} bytes.
   */
  public static Optional<HeapShortage> of(long genesis, long heap) {
    long running = (BASE + RUNNING * genesis) * 100 / (100 - MOST_FOR_PEERS);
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
        megabytes(needed + needed / RESERVE));
  }

  private static long megabytes(long bytes) {
    return (bytes + MIB - 1) / MIB;
  }
}
