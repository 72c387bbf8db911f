package org.alphadelta.chaos.scenario;

/** A range of heights or rounds that includes both ends. Scenarios write "7", "10-40" or "10-". */
public record Span(long first, long last) {
  public static final Span ALL = new Span(0, Long.MAX_VALUE);

  public Span {
    if (first < 0 || last < first) {
      throw new IllegalArgumentException("not a range: " + first + " to " + last);
    }
  }

  public boolean contains(long number) {
    return first <= number && number <= last;
  }

  @Override
  public String toString() {
    return first == last
        ? String.valueOf(first)
        : first + "-" + (last == Long.MAX_VALUE ? "" : last);
  }
}
