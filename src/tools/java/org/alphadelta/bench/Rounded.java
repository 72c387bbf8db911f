package org.alphadelta.bench;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Rounds figures for reports. */
final class Rounded {
  private Rounded() {}

  static BigDecimal to(int decimals, double value) {
    return BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_UP);
  }
}
