package org.alphadelta.signer.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.guard.GuardState;
import org.jspecify.annotations.Nullable;

/**
 * Stores all that a signer must not forget: one {@link GuardState} for each chain, and one {@link
 * ValidatorState}. Use it through {@link StateTransaction}. Thread-safe, and every call may block.
 *
 * <p>A read may be out of date. Nothing may rely on it until {@link #commit} has confirmed it. A
 * damaged value is never returned as an empty one. After any exception other than {@link Busy}, the
 * process must stop.
 */
public interface StateStore extends AutoCloseable {
  ValidatorState readValidator();

  /** Returns empty if the chain has no state. */
  Optional<GuardState> readChain(ChainId chain);

  /** Returns the states of all chains that the validator's state lists. */
  default List<GuardState> readChains() {
    return readValidator().chains().stream().flatMap(chain -> readChain(chain).stream()).toList();
  }

  /**
   * Stores the writes if all reads still have the same content, in one atomic step. On success, the
   * reads and the writes are durable. Only a value that was read may be written.
   *
   * @return false if a value has changed; nothing is stored then
   */
  boolean commit(Reads reads, Writes writes);

  /** Returns whether a commit that has thrown {@link Busy} can still take effect later. */
  default boolean mayWriteLate() {
    return false;
  }

  /** Returns what an operator must rule out before this store's state is recovered. */
  default Optional<String> findRecoveryWarning() {
    return Optional.empty();
  }

  @Override
  void close();

  /** The values on which a decision relies. A chain maps to empty if it had no state. */
  record Reads(ValidatorState validator, Map<ChainId, Optional<GuardState>> chains) {}

  /** The values that a decision has changed. */
  record Writes(Optional<ValidatorState> validator, List<GuardState> chains) {}

  /** The store cannot answer now. A commit may or may not have taken effect. */
  public final class Busy extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Rejection reason;

    /** {@code reason} is a sentence that a node may show in public. */
    public Busy(String reason) {
      this(Rejection.of(SignerMessage.Refused.BUSY, reason), null);
    }

    public Busy(Rejection reason) {
      this(reason, null);
    }

    /** The message of {@code cause} may name addresses, so only the operator gets it. */
    public Busy(Rejection reason, @Nullable Exception cause) {
      super(reason.message(), cause);
      this.reason = reason;
    }

    /** Returns the reason, whose code may be that of a condition. */
    public Rejection reason() {
      return reason;
    }

    public String describeForOperator() {
      return getMessage() + (getCause() == null ? "" : " (" + getCause().getMessage() + ")");
    }

    public OperatorError toOperatorError() {
      return new OperatorError(
          ExitCode.NOT_READY, describeForOperator() + " Then repeat this command.");
    }
  }
}
