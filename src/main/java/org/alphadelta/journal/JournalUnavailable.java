package org.alphadelta.journal;

import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Stopping;

/** Reports that the database with a cluster's journal has not answered. */
public final class JournalUnavailable extends IllegalStateException implements Stopping {
  private static final long serialVersionUID = 1;

  private static final String TEXT =
      "The journal is in the cluster's database, which this machine cannot read now.";

  public JournalUnavailable(Throwable cause) {
    super(TEXT, cause);
  }

  @Override
  public PublicText kind() {
    return PublicText.of(TEXT);
  }

  @Override
  public int exitCode() {
    return ExitCode.UNREACHABLE;
  }
}
