package org.alphadelta.chaos.cli;

import picocli.CommandLine.Option;

/** The picocli mixin for {@code --details}. */
final class DetailsOption {
  @Option(
      names = "--details",
      description =
          "Also print every finding, what became of the lies, and the tables of operations, rules and properties.")
  private boolean isOn;

  boolean isOn() {
    return isOn;
  }
}
