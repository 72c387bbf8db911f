package org.alphadelta.journal;

/** An event whose own fields say when it happened, which may be long before it was recorded. */
public interface Dated {
  /** Returns the time in Unix milliseconds, or 0 if it is unknown. */
  long occurredMillis();
}
