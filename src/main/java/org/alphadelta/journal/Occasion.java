package org.alphadelta.journal;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * The trigger for retrying a blocked upgrade. The number of each constant is stored in the journal
 * and must not change.
 */
public enum Occasion implements Numbered, Labeled {
  /** The retry timer fired. The backoff grows with each attempt. */
  TIME,
  OPERATOR,
  /** The node has fetched a missing parameter file, which it needs to generate the new genesis. */
  PARAMETERS;

  /** Encodes this enum as a field of a {@code Codec}. */
  public static final FieldType<Occasion> TYPE = Numbered.type("occasion", Occasion.class);
}
