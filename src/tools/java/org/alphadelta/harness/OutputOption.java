package org.alphadelta.harness;

import picocli.CommandLine.Option;

/** The {@code --output} option, which selects text or JSON. */
public final class OutputOption {
  private enum Format {
    text,
    json
  }

  @Option(
      names = {"-o", "--output"},
      description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).",
      defaultValue = "text")
  private Format format = Format.text;

  public boolean json() {
    return format == Format.json;
  }
}
