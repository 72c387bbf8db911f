package org.alphadelta.protocol.ledger;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Gives the Delta chain read access to the executed, final blocks of the Alpha chain. Reads may
 * block. A block that was returned once never changes, but {@link #newest} and {@link
 * #nextCommitteeChangeAfter} change as Alpha grows.
 */
public interface AlphaView {
  /** Returns the executed block at a height (the genesis at 0), or empty above {@link #newest}. */
  Optional<AlphaBlock> at(long height);

  AlphaBlock newest();

  /**
   * Returns a view frozen at Alpha's current height. Alpha keeps advancing, but the validation of a
   * Delta block must see a single state.
   */
  AlphaView snapshot();

  /**
   * Returns the height of the first executed Alpha block above {@code height} that changes the
   * committee, by a validator change or an upgrade.
   */
  OptionalLong nextCommitteeChangeAfter(long height);
}
