package org.alphadelta.signer.etcd;

import java.time.Duration;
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
  /** A call that takes longer than this is slow. */
  Duration SLOW = Duration.ofMillis(250);

  /** Decides whether an answer may be used. It is called on other threads. */
  interface Admission {
    Admission ANY = (list, found) -> true;

    /**
     * @param list that of the member that has answered
     * @param found the values in the answer, of which a successful commit has none
     */
    boolean admits(MemberList list, Map<String, Bytes> found);
  }

  /**
   * Returns all values whose names begin with a prefix. Through a fault of etcd, they can be stale.
   *
   * @throws Unavailable if there is no admitted answer
   */
  Map<String, Bytes> read(String prefix, Admission admission);

  /**
   * Stores the writes if each expected value has exactly that content. Without writes, this only
   * confirms the contents, and is a read.
   *
   * @param expected maps the name of a value that must be absent to empty
   * @return empty if the comparison has held, and otherwise the values with the prefix
   * @throws Unavailable if the outcome is unknown. The writes may still take effect, also later.
   */
  Optional<Map<String, Bytes>> commit(
      String prefix,
      Map<String, Optional<Bytes>> expected,
      Map<String, Bytes> writes,
      Admission admission);

  /** Gives each member a read. This does not fail if they are away. */
  MemberStates inspect(Admission admission);

  /**
   * Asks the leader that {@link #inspect} has found to hand over to another member that works.
   *
   * @throws Unavailable if the outcome is unknown
   */
  void moveLeader();

  /** Lets later calls also go to these voters. Does not block. */
  default void learnMembers(MemberList known) {}

  /**
   * Returns the end of the certificates that this client has loaded, if it has any. Does not block.
   */
  default Optional<Expiry> expiry() {
    return Optional.empty();
  }

  @Override
  void close();

  /** A call has no result. The message may name addresses, so it is only for the operator. */
  final class Unavailable extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Why there is no result. */
    public enum Kind {
      AWAY,
      /** The register works, but has no space for a write. */
      FULL,
      /** Only members that are not admitted have answered. */
      FOREIGN
    }

    private final Kind kind;

    public Unavailable(String reason) {
      this(reason, Kind.AWAY);
    }

    public Unavailable(String reason, Kind kind) {
      super(reason, null, false, false);
      this.kind = kind;
    }

    public Kind kind() {
      return kind;
    }
  }
}
