package org.alphadelta.core.codec;

import org.alphadelta.core.Bytes;

/** A value with exactly one byte form, that of its {@link Codec}. */
public interface Canonical {
  Bytes canonical();
}
