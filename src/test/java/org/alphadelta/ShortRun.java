package org.alphadelta;

/** The small counts of {@code SHORT=1 .ci/full}, which sets {@code -Dadn.test.short=true}. */
public final class ShortRun {
  private ShortRun() {}

  /** Returns {@code full}, or {@code small} in a short run. */
  public static <T> T size(T full, T small) {
    return Boolean.getBoolean("adn.test.short") ? small : full;
  }
}
