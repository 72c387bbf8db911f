package org.alphadelta.journal;

import com.google.errorprone.annotations.CompileTimeConstant;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.UnsafeState;

/** Reports that a running node has read something from its journal that it did not write. */
public final class JournalDamage extends UnsafeState {
  /** The code of the HTTP problem that reports this damage. */
  public static final String CODE = "journal-damaged";

  private static final long serialVersionUID = 1;

  private final transient PublicText text;

  /** Takes the arguments of {@link PublicText#of}, because the public port shows the message. */
  public JournalDamage(@CompileTimeConstant String what, PublicText... parts) {
    this(
        PublicText.of(
            "the journal is damaged: %s; see docs/monitoring/damage.md",
            PublicText.of(what, parts)));
  }

  private JournalDamage(PublicText text) {
    super(text.detailed());
    this.text = text;
  }

  @Override
  public PublicText kind() {
    return text;
  }

  public static JournalDamage unreadable(String stream) {
    return new JournalDamage("a record of stream %s cannot be read", PublicText.vouchFor(stream));
  }

  public static JournalDamage foreignEvent(String stream) {
    return new JournalDamage("stream %s holds a foreign event", PublicText.vouchFor(stream));
  }

  public static JournalDamage of(JournalAnchorMismatch mismatch) {
    return new JournalDamage("%s", PublicText.vouchFor(mismatch.sentence()));
  }

  public static JournalDamage missing(String stream, long sequence) {
    return new JournalDamage(
        "record %s %s is missing or was changed",
        PublicText.vouchFor(stream), PublicText.number(sequence));
  }
}
