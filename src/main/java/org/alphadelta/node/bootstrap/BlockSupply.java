package org.alphadelta.node.bootstrap;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.p2p.PeerConnection;

/**
 * Collects the peers' claims about whether they still have a chain's first blocks. A claim cannot
 * be verified. It counts if a configured peer makes it, or more than a third of the committee, so
 * no other Byzantine node can force or prevent a start from a snapshot.
 */
final class BlockSupply {
  /** The peers that have made one claim. */
  private static final class Claim {
    final Set<PublicKey> members = new HashSet<>();
    boolean made;
    boolean believed;
  }

  private final Claim complete = new Claim();
  private final Claim pruned = new Claim();
  private final Set<PublicKey> configured = new HashSet<>();

  /** The height from which each member claims to have every block. */
  private final Map<PublicKey, Long> ofMembers = new HashMap<>();

  /**
   * The lowest such height of a configured peer, or that more than a third of the members reach.
   */
  private long lowest = Long.MAX_VALUE;

  /**
   * Records a claim.
   *
   * @param blocksFrom the height from which the peer has every block, or 0 if it has none
   * @param committee the newest committee that has been proven
   */
  void recordClaim(PeerConnection peer, long blocksFrom, Committee committee) {
    boolean isConfigured = peer.standing().isConfigured();
    if (isConfigured) {
      configured.add(peer.nodeKey());
    }
    if (blocksFrom > 0) {
      Claim claim = blocksFrom == 1 ? complete : pruned;
      claim.members.addAll(peer.keys());
      claim.members.removeIf(key -> !committee.contains(key));
      claim.made = true;
      peer.keys().forEach(key -> ofMembers.put(key, blocksFrom));
      ofMembers.keySet().removeIf(key -> !committee.contains(key));
      long byMembers =
          ofMembers.values().stream()
              .sorted()
              .skip(committee.toleratedFaults())
              .findFirst()
              .orElse(Long.MAX_VALUE);
      lowest = Math.min(lowest, isConfigured ? Math.min(blocksFrom, byMembers) : byMembers);
      claim.believed |=
          isConfigured || Quorum.exceedsOneThird(claim.members.size(), committee.size());
    }
  }

  /** Returns the number of configured peers that have answered. */
  int countConfiguredAnswers() {
    return configured.size();
  }

  /** Returns whether a start from the genesis would depend on the word of an untrusted peer. */
  boolean isPruned() {
    return pruned.believed && !complete.believed;
  }

  /** Returns whether the peers that this node believes have pruned the block after this height. */
  boolean lacksBlockAfter(long height) {
    return isPruned() && lowest - 1 > height;
  }

  /** Returns whether no peer even claims to have the first blocks. */
  boolean isPrunedEverywhere() {
    return pruned.believed && !complete.made;
  }
}
