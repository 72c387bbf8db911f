package org.alphadelta.cli;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Option;

/** The option {@code --min-height}, with which a verifier refuses a true but outdated proof. */
public final class MinHeightOption {
  @Option(
      names = "--min-height",
      paramLabel = "HEIGHT",
      description =
          "Exit with 3 if the proof is for a lower height. An old proof stays valid for ever, so "
              + "give a recent height that you know from elsewhere.")
  private long least;

  public boolean isGiven() {
    return least > 0;
  }

  /** Fails with exit code 3 if a proven height is too low. {@code source} supplied the proof. */
  public void requireReached(long height, Object source) {

    if (height < least) {
      throw OperatorError.no(
          lenientFormat(
              "%s: the proof is for height %s, which is below --min-height %s. Get a newer proof.",
              source, height, least));
    }
  }
}
