package org.alphadelta.actor.machine;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The way to the admin routes of the machine that holds the seat, which may be this one.
 * Thread-safe.
 */
@FunctionalInterface
public interface HolderPort {
  /** Has the holder execute a request, at most once. Blocks for less than 45 seconds. */
  Outcome forward(AdminRequest request);

  sealed interface Outcome {}

  /** The holder's HTTP response. */
  @Encoded(maxBytes = MachineMessage.MAX_BYTES)
  record AdminResponse(@Field(1) int status, @Field(2) String contentType, @Field(3) Bytes body)
      implements Outcome {}

  enum Unanswered implements Outcome {
    /** No machine has executed the request, and none will. */
    NO_HOLDER,
    /** The holder may have executed the request. */
    OUTCOME_UNKNOWN
  }
}
