package org.alphadelta.signer.etcd;

import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.condition.Expiry;

/**
 * Named values that several signers share. Each call takes effect at one instant, after all calls
 * that had returned before it began, and is durable on return. Thread-safe, and every call blocks
 * for some seconds at most.
 *
 * <p>Whoever controls the register can break those promises, and can store any bytes.
 */
public interface Register extends AutoCloseable {
  /**
   * Returns all values whose names begin with a prefix.
   *
   * @throws Unavailable if there is no answer
   */
  Map<String, Bytes> read(String prefix);

  /**
   * Stores the writes if each expected value has exactly that content. Without writes, this only
   * confirms the contents.
   *
   * @param expected maps the name of a value that must be absent to empty
   * @return empty if the comparison has held, and otherwise the result of {@link #read}
   * @throws Unavailable if the outcome is unknown. The writes may still take effect, also later.
   */
  Optional<Map<String, Bytes>> commit(
      String prefix, Map<String, Optional<Bytes>> expected, Map<String, Bytes> writes);

  /** Asks each member about itself. One that does not answer counts as unhealthy. */
  Members inspect();

  /**
   * Returns the end of the certificates that this client has loaded, if it has any. Does not block.
   */
  default Optional<Expiry> expiry() {
    return Optional.empty();
  }

  @Override
  void close();

  /**
   * The servers behind a register.
   *
   * @param healthy those that answer, and know a leader
   * @param usedBytes the size of the database of the fullest member
   * @param quotaBytes the size at which that member takes no more writes, or 0 if it is unknown
   */
  record Members(int total, int healthy, long usedBytes, long quotaBytes) {}

  /** A call has no result. The message may name addresses, so it is only for the operator. */
  final class Unavailable extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isFull;

    public Unavailable(String reason) {
      this(reason, false);
    }

    public Unavailable(String reason, boolean isFull) {
      super(reason, null, false, false);
      this.isFull = isFull;
    }

    /** Returns whether the register works, but has no space for a write. */
    public boolean isFull() {
      return isFull;
    }
  }
}
