package org.alphadelta.bench.load;

import org.alphadelta.core.Labeled;

/** The protocol over which clients submit transfers. */
public enum Via implements Labeled {
  REST,
  BATCH,
  P2P;

  @Override
  public String toString() {
    return label();
  }
}
