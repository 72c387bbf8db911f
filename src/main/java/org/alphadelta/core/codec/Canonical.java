package org.alphadelta.core.codec;

import org.alphadelta.core.Bytes;

/** A value with exactly one binary encoding, which its {@link Codec} defines. */
public interface Canonical {

  @SuppressWarnings("unchecked")
  default Bytes canonical() {
    return Codec.forType((Class<Canonical>) getClass()).encode(this);
  }
}
