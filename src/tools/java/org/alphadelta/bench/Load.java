package org.alphadelta.bench;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;

/**
 * A benchmark load that keeps {@code window} transfers in flight at all times. Each transfer is
 * {@code bytes} long and is submitted over the protocol {@code via}.
 */
record Load(int window, Via via, int bytes) {
  private static final int MOST_WINDOW = 50_000;
  private static final Pattern FORM = Pattern.compile("([0-9]{1,9}),(rest|p2p),([0-9]{1,9})");

  /** Parses text such as {@code 1000,p2p,256}. Returns empty if it is malformed. */
  static Optional<Load> parse(String text) {
    return Optional.of(FORM.matcher(text))
        .filter(Matcher::matches)
        .map(
            parts ->
                new Load(
                    Digits.toInt(parts.group(1)),
                    Via.valueOf(parts.group(2).toUpperCase(Locale.ROOT)),
                    Digits.toInt(parts.group(3))));
  }

  Optional<String> usageError() {
    return Benchmark.outside("--window", List.of(window), 1, MOST_WINDOW)
        .or(
            () ->
                Benchmark.outside(
                    "--bytes", List.of(bytes), Senders.LEAST_BYTES, Senders.MOST_BYTES));
  }
}
