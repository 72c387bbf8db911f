package org.alphadelta.bench;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;

/**
 * A benchmark load that keeps {@code window} transfers in flight at all times. Each transfer is
 * {@code bytes} long and is submitted over the protocol {@code via}.
 */
record Load(int window, Via via, int bytes) {
  private static final int MAX_WINDOW = 50_000;
  private static final Pattern FORM = Pattern.compile("([0-9]{1,9}),(rest|batch|p2p),([0-9]{1,9})");

  /** Parses text such as {@code 1000,p2p,256}. Throws a usage error if it is malformed. */
  static Load parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw Benchmark.wrong("--then", text, "a load like 1000,p2p,256");
    }
    Via via = Via.valueOf(parts.group(2).toUpperCase(Locale.ROOT));
    return new Load(Digits.toInt(parts.group(1)), via, Digits.toInt(parts.group(3)));
  }

  void checkOptions() {
    Benchmark.requireWithin("--window", window, 1, MAX_WINDOW);
    Benchmark.requireWithin("--bytes", bytes, Senders.MIN_BYTES, Senders.MAX_BYTES);
  }
}
