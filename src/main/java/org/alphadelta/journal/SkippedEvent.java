package org.alphadelta.journal;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;

/** Stands for an event that this build does not know and may skip. It changes no state. */
public final class SkippedEvent implements Canonical {
  private final Bytes payload;

  SkippedEvent(Bytes payload) {
    this.payload = payload;
  }

  @Override
  public Bytes canonical() {
    return payload;
  }
}
