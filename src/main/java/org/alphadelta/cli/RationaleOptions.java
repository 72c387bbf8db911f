package org.alphadelta.cli;

import com.google.common.base.CharMatcher;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.protocol.governance.Rationale;
import picocli.CommandLine.Option;

/** A picocli mixin for the title and the reason of a proposal. */
public final class RationaleOptions {
  @Option(
      names = "--title",
      paramLabel = "TEXT",
      description = "Title that the voters see, of up to " + Rationale.MAX_TITLE_BYTES + " bytes.")
  private Optional<String> title = Optional.empty();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description =
          "Why they should agree, in one line of up to "
              + Rationale.MAX_REASON_BYTES
              + " bytes. Needs --title.")
  private String reason = "";

  /**
   * Returns the texts, if any were given. Fails with exit code 2 if the chain would refuse them.
   */
  public Optional<Rationale> rationale() {
    if (title.isEmpty() && !reason.isEmpty()) {
      throw OperatorError.usage("--reason needs --title.");
    }
    try {
      return title.map(text -> new Rationale(collapseWhitespace(text), collapseWhitespace(reason)));
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage("Change the text: " + e.getMessage() + ".");
    }
  }

  private static String collapseWhitespace(String text) {
    return CharMatcher.whitespace().trimAndCollapseFrom(text, ' ');
  }
}
