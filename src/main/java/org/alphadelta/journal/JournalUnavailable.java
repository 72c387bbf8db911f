package org.alphadelta.journal;

/** Reports that the database with a cluster's journal has not answered. */
public final class JournalUnavailable extends IllegalStateException {
  private static final long serialVersionUID = 1;

  public JournalUnavailable(Throwable cause) {
    super("The journal is in the cluster's database, which this machine cannot read now.", cause);
  }
}
