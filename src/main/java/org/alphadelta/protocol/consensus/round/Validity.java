package org.alphadelta.protocol.consensus.round;

import java.util.Optional;
import org.alphadelta.core.Rejection;

/** The result of validating a proposed block. */
public sealed interface Validity {
  record Valid() implements Validity {}

  record Invalid(Rejection reason) implements Validity {}

  static Validity of(Optional<Rejection> refusal) {
    return refusal.<Validity>map(Invalid::new).orElseGet(Valid::new);
  }
}
