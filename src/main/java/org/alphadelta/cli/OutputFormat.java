package org.alphadelta.cli;

import java.util.Locale;

/** The output format that {@code -o} selects. */
public enum OutputFormat {
  TEXT,
  JSON;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
