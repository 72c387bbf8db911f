package org.alphadelta.journal;

import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Stopping;

/** Reports that the database with a cluster's journal has not answered. */
public final class JournalUnavailable extends IllegalStateException implements Stopping {
  private static final long serialVersionUID = 1;

  /** Tells the reader of a journal that has only the own streams of a cluster's machines. */
  public static final String LACKING =
      "Only a machine's own events could be read. The validator's events, such as its votes and missed heights, are in the cluster's database.";

  private static final String TEXT =
      "The journal is in the cluster's database, which this machine cannot read now.";

  public JournalUnavailable() {
    super(TEXT);
  }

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
