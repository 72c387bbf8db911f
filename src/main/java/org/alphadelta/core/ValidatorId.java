package org.alphadelta.core;

/**
 * The identity of a validator, which stays the same when the validator rotates its key. It is
 * written like the validator's first key. That key may have left the committee long ago, so ask the
 * committee of a height for the key there: {@code committees.at(height).key(id)}.
 *
 * @param firstKey the key with which the validator first joined a committee
 */
public record ValidatorId(PublicKey firstKey) implements Comparable<ValidatorId> {
  public String hex() {
    return firstKey.hex();
  }

  public String brief() {
    return firstKey.brief();
  }

  @Override
  public int compareTo(ValidatorId other) {
    return firstKey.compareTo(other.firstKey);
  }

  @Override
  public String toString() {
    return hex();
  }
}
