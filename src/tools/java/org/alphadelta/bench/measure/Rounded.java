package org.alphadelta.bench.measure;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Rounds figures for reports. */
public final class Rounded {
  private Rounded() {}

  /** Returns the quotient, or 0 if there is nothing to divide by. */
  public static BigDecimal ratio(int decimals, double amount, double per) {
    return to(decimals, per > 0 ? amount / per : 0);
  }

  public static BigDecimal to(int decimals, double value) {
    return BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_UP);
  }
}
