package org.alphadelta.node.chain.monitor;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;

/**
 * This node's view of whether a chain is making progress.
 *
 * @param idleMillis the time since the last block
 * @param stalled whether the next block is overdue. Missing members alone are no stall, because a
 *     node may receive the blocks without a connection to the validators.
 * @param committee the size of the next height's committee; 0 if no block is expected
 * @param missing the committee members from which this node receives no messages
 * @param notVoting on a stalled chain, the members that send messages but whose votes the current
 *     round still lacks. Only a validator that takes part in the round knows them.
 * @param notSigning the members whose votes this node lacks, for every view that names or counts
 *     them. They have neither voted for nor proposed any recent block. A stalled chain has no
 *     recent block, so there they are the {@code missing} and the {@code notVoting}.
 */
public record Liveness(
    long idleMillis,
    boolean stalled,
    int committee,
    List<Missing> missing,
    List<PublicKey> notVoting,
    List<PublicKey> notSigning) {
  /**
   * An absent validator. {@code silentMillis} is the time since its last message, or empty if it
   * has sent none since this node started.
   */
  public record Missing(PublicKey validator, Optional<Long> silentMillis) {}

  /**
   * The liveness of a chain on which this node expects no block: the chain has not started, it has
   * ended, or this validator has left it.
   */
  public static final Liveness IDLE = new Liveness(0, false, 0, List.of(), List.of(), List.of());

  public Liveness {
    missing = List.copyOf(missing);
    notVoting = List.copyOf(notVoting);
    notSigning =
        stalled
            ? Stream.concat(missing.stream().map(Missing::validator), notVoting.stream()).toList()
            : List.copyOf(notSigning);
  }

  /** Returns the number of active committee members, including this validator. */
  public int countOnline() {
    return committee - missing.size();
  }
}
