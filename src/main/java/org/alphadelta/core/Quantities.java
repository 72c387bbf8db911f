package org.alphadelta.core;

import java.util.Locale;

/** Formats numbers with their units, for text output. JSON has the plain numbers. */
public final class Quantities {
  private static final long KIB = 1 << 10;
  private static final long MIB = 1 << 20;

  private Quantities() {}

  /** Returns a size rounded up to KiB or, from 10 MiB, to MiB, such as {@code 1,500 MiB}. */
  public static String formatBytes(long count) {
    return count < 10 * MIB
        ? String.format(Locale.ROOT, "%,d KiB", Math.ceilDiv(count, KIB))
        : String.format(Locale.ROOT, "%,d MiB", Math.ceilDiv(count, MIB));
  }

  /** Returns, for example, {@code 1,000 credits}. A credit has no smaller unit. */
  public static String formatCredits(long amount) {
    return formatCount(amount, "credit");
  }

  /** Returns, for example, {@code 43,200 blocks, about 24 h}. Traffic can shorten the time. */
  public static String formatBlocksWithDuration(long count, long intervalMillis) {
    return formatCount(count, "block")
        + ", about "
        + Durations.formatRounded(count / 1000.0 * intervalMillis);
  }

  /**
   * Like {@link #formatBlocksWithDuration}, but also in hours: {@code 3,000 blocks, about 100 min
   * (1.67 h)}. Hours that would round to zero are left out.
   */
  public static String formatBlocksWithHours(long count, long intervalMillis) {
    double hours = count / 1000.0 * intervalMillis / Durations.HOUR_SECONDS;
    String text = formatBlocksWithDuration(count, intervalMillis);
    return text.endsWith(" h") || hours < 0.005
        ? text
        : text + String.format(Locale.ROOT, hours < 2 ? " (%.2f h)" : " (%,.0f h)", hours);
  }

  /** Returns, for example, {@code 1,000}. */
  public static String formatNumber(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }

  /** Returns, for example, {@code 1 block} or {@code 1,000 blocks}. */
  public static String formatCount(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
  }
}
