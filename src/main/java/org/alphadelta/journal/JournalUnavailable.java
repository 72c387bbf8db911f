package org.alphadelta.journal;

import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Stopping;

/** Reports that the database with a cluster's journal has not answered. */
public final class JournalUnavailable extends IllegalStateException implements Stopping {
  private static final long serialVersionUID = 1;

  public JournalUnavailable(Throwable cause) {
    super("The journal is in the cluster's database, which this machine cannot read now.", cause);
  }

  @Override
  public int exitCode() {
    return ExitCode.UNREACHABLE;
  }
}
