package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.Hash;

/**
 * A difference between a journal stream and the {@link JournalAnchor}, which keeps each stream's
 * newest sequence number and record hash outside the journal.
 */
public sealed interface AnchorMismatch {
  String stream();

  String sentence();

  /**
   * The stream ends at record {@code last}, although it had earlier reached record {@code
   * anchored}. The journal is an older copy or has lost its end.
   */
  record RolledBack(String stream, long last, long anchored) implements AnchorMismatch {
    @Override
    public String sentence() {
      return lenientFormat(
          "the journal was rolled back: stream %s ends at %s, but signing/journal.anchor says that"
              + " it had reached %s",
          stream, last, anchored);
    }
  }

  /**
   * The record at {@code sequence} has a different hash than the one saved outside the journal, so
   * that record or an earlier one was changed.
   */
  record Rewritten(String stream, long sequence, Hash found, Hash anchored)
      implements AnchorMismatch {
    @Override
    public String sentence() {
      return lenientFormat(
          "the journal was rewritten: %s %s has link %s, but signing/journal.anchor has %s",
          stream, sequence, found.brief(), anchored.brief());
    }
  }
}
