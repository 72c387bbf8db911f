package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.Hash;

/** A difference between a journal stream and its position in the {@link JournalAnchor}. */
public sealed interface AnchorMismatch {
  String stream();

  String sentence();

  /** The stream ends before the anchored position. It is an older copy or has lost its end. */
  record RolledBack(String stream, long last, long anchored) implements AnchorMismatch {
    @Override
    public String sentence() {
      return lenientFormat(
          "the journal was rolled back: stream %s ends at %s, but signing/journal.anchor says that"
              + " it had reached %s",
          stream, last, anchored);
    }
  }

  /** The anchored record has a different link, so that record or an earlier one was changed. */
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
