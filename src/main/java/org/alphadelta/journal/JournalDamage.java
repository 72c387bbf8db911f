package org.alphadelta.journal;

import org.alphadelta.core.UnsafeState;

/** Reports that a running node has read something from its journal that it did not write. */
public final class JournalDamage extends UnsafeState {
  /** The code of the HTTP problem that reports this damage. */
  public static final String CODE = "journal-damaged";

  private static final long serialVersionUID = 1;

  public JournalDamage(String what) {
    super("the journal is damaged: " + what + "; see docs/monitoring/damage.md");
  }

  public static JournalDamage missing(String stream, long sequence) {
    return new JournalDamage("record " + stream + " " + sequence + " is missing or was changed");
  }
}
