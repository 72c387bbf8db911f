package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.Hash;

/**
 * A difference between a journal stream and the {@link JournalAnchor}, which keeps each stream's
 * newest sequence number and record hash outside the journal.
 */
public sealed interface JournalAnchorMismatch {
  String stream();

  String sentence();

  /**
   * A journal stream has lost records. It ends at record number {@code last}, but the file {@code
   * signing/journal.anchor} shows that it once reached record number {@code anchored}. The journal
   * was truncated or restored from an older copy.
   */
  record RolledBack(String stream, long last, long anchored) implements JournalAnchorMismatch {
    @Override
    public String sentence() {
      return lenientFormat(
          "the journal was rolled back: stream %s ends at %s, but signing/journal.anchor says that"
              + " it had reached %s",
          stream, last, anchored);
    }
  }

  /**
   * A journal stream was altered. Its record number {@code sequence} has the hash {@code found},
   * but the file {@code signing/journal.anchor} saved the hash {@code anchored} for that record.
   * Either this record or an earlier one was changed.
   */
  record Rewritten(String stream, long sequence, Hash found, Hash anchored)
      implements JournalAnchorMismatch {
    @Override
    public String sentence() {
      return lenientFormat(
          "the journal was rewritten: %s %s has link %s, but signing/journal.anchor has %s",
          stream, sequence, found.brief(), anchored.brief());
    }
  }
}
