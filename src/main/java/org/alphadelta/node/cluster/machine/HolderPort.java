package org.alphadelta.node.cluster.machine;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The way to the admin routes of the machine that holds the seat, which may be this one.
 * Thread-safe.
 */
@FunctionalInterface
public interface HolderPort {
  /**
   * Has the holder execute a request, at most once, and begin it only before the deadline. Blocks
   * until at most 20 seconds after that.
   */
  Outcome forward(AdminRequest request, RequestDeadline deadline);

  sealed interface Outcome {}

  /** The holder's HTTP response, with the pending transfer that it has signed for the request. */
  @Encoded(maxBytes = MachineMessage.MAX_BYTES)
  record AdminResponse(
      @Field(1) int status,
      @Field(2) String contentType,
      @Field(3) Bytes body,
      @Field(4) Optional<SignedTransaction> transfer)
      implements Outcome {
    public AdminResponse(int status, String contentType, Bytes body) {
      this(status, contentType, body, Optional.empty());
    }
  }

  enum Unanswered implements Outcome {
    /** No machine has executed the request, and none will. */
    NO_HOLDER,
    /** The holder may have executed the request. */
    OUTCOME_UNKNOWN
  }
}
