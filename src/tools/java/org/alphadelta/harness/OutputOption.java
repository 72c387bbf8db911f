package org.alphadelta.harness;

import org.alphadelta.cli.OutputFormat;
import picocli.CommandLine.Option;

/** The {@code --output} option, which selects text or JSON. */
public final class OutputOption {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description = "Output format (default: text).")
  private OutputFormat format = OutputFormat.TEXT;

  public boolean json() {
    return format == OutputFormat.JSON;
  }
}
