package org.alphadelta.harness;

import java.nio.file.Path;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;

/** Rotates the key of a validator whose node writes its own key files. */
public final class Rotations {
  private Rotations() {}

  /** Has the running node write its next key, and returns that key. */
  public static String writeNextKey(Path home) {
    String refusal =
        new Cli()
            .type("validator rotate-key --yes --home %s", home)
            .exitsWith(ExitCode.NOT_CONFIRMED)
            .err()
            .strip();
    return refusal.substring(refusal.lastIndexOf(' ') + 1);
  }

  /** Returns when the next key is in effect on both chains. */
  public static void rotate(Path home) {
    new Cli()
        .type("validator rotate-key --yes --wait --saved %s --home %s", writeNextKey(home), home)
        .exitsWith(0);
  }
}
