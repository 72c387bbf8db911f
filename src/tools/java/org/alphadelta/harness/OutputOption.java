package org.alphadelta.harness;

import picocli.CommandLine.Option;

/** {@code --output}: for people or for programs. A mixin. */
public final class OutputOption {
  private enum Format {
    text,
    json
  }

  @Option(
      names = {"-o", "--output"},
      description = "${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).",
      defaultValue = "text")
  private Format format = Format.text;

  public boolean json() {
    return format == Format.json;
  }
}
