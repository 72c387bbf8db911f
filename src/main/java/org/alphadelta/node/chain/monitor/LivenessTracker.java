package org.alphadelta.node.chain.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.ledger.block.BlockBatch;

/**
 * Finds the members of one chain's committee that have stopped signing. Times are in monotonic
 * milliseconds.
 *
 * <p>A commit certificate leaves out the slowest members, although they vote. A node that votes
 * itself receives their votes. Any other node must wait for their turn to propose.
 */
public final class LivenessTracker {
  /** The blocks that a member may miss. */
  public static final int MISSED_BLOCKS = 10;

  /** The blocks that a member may miss if it sends no messages either. */
  private static final int SILENT_BLOCKS = 3;

  /** On a fast chain, a short pause costs many blocks. */
  public static final long GRACE_MILLIS = 5_000;

  private record Seen(long height, long millis) {}

  /** Each member's last signature, or else the first sample with that member. */
  private final Map<PublicKey, Seen> seen = new HashMap<>();

  /** Returns the members that have signed a batch's certificate, or proposed one of its blocks. */
  public static List<PublicKey> signers(BlockBatch batch, Committee committee) {
    CommitCertificate certificate = batch.last().certificate();
    List<PublicKey> signers = new ArrayList<>();
    certificate.signatures().forEach(vote -> signers.add(vote.validator()));
    signers.add(Proposers.ROTATING.proposer(certificate.height(), certificate.round(), committee));
    batch.linked().forEach(block -> signers.add(block.header().proposer()));
    return List.copyOf(signers);
  }

  void recordSigners(Collection<PublicKey> members, long height, long millis) {
    Seen now = new Seen(height, millis);
    members.forEach(member -> seen.replace(member, now));
  }

  /**
   * Returns the members that do not sign. {@code missing} are those that send this node nothing.
   */
  List<PublicKey> detectNonSigners(ChainMonitor.Sample now, List<Liveness.Missing> missing) {
    List<PublicKey> members = now.committee().keys();
    seen.keySet().retainAll(Set.copyOf(members));
    Set<PublicKey> silent =
        missing.stream().map(Liveness.Missing::validator).collect(Collectors.toSet());
    boolean votes = now.votedHeight() > Math.max(0, now.height() - SILENT_BLOCKS);
    List<PublicKey> absent = new ArrayList<>();
    for (PublicKey member : members) {
      Seen last = seen.computeIfAbsent(member, first -> new Seen(now.height(), now.millis()));
      int ifVoting = silent.contains(member) ? SILENT_BLOCKS : MISSED_BLOCKS;
      int blocks = votes ? ifVoting : MISSED_BLOCKS + 2 * members.size();
      if (now.height() - last.height() >= blocks && now.millis() - last.millis() >= GRACE_MILLIS) {
        absent.add(member);
      }
    }
    return absent;
  }
}
