package org.alphadelta.chaos.sim;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.CertifiedBlock;

/**
 * Checks the new Alpha and Delta chains that a simulated upgrade creates, using only messages and
 * decided blocks.
 *
 * <p>Three rules are checked. First, no honest validator signs on the new chains before it has left
 * the old chains. Second, only the new committee signs, and that committee does not change. Third,
 * the Alpha heights that Delta blocks refer to start at or above the required minimum and never
 * decrease.
 */
final class SuccessorOracle {
  private final Committee members;
  private final SortedSet<PublicKey> honest;
  private final long gate;
  private final Predicate<PublicKey> mayBegin;
  private final SortedSet<PublicKey> begun = new TreeSet<>();
  private final List<String> violations = new ArrayList<>();
  private long alphaSeen;
  private long deltaSeen;
  private long anchored;

  /**
   * Creates the checker for the new chains of an upgrade.
   *
   * @param gate the lowest Alpha height that the new Delta chain's first block may refer to
   * @param mayBegin tests whether a validator has permanently stopped signing on the old chains
   */
  SuccessorOracle(
      Committee members, SortedSet<PublicKey> honest, long gate, Predicate<PublicKey> mayBegin) {
    this.members = members;
    this.honest = new TreeSet<>(honest);
    this.gate = gate;
    this.mayBegin = mayBegin;
  }

  List<String> violations() {
    return List.copyOf(violations);
  }

  boolean clean() {
    return violations.isEmpty();
  }

  /**
   * Checks the first vote or proposal that an honest validator signs on the upgrade's new chains.
   * The validator must be in the new committee and must have left the old chains. All other
   * messages are ignored.
   */
  void onWire(PublicKey author, ConsensusMessage message) {
    boolean signs =
        message instanceof ConsensusMessage.VoteMessage v
                && v.vote().vote().validator().equals(author)
            || message instanceof ConsensusMessage.ProposalMessage p
                && p.proposal().proposal().proposer().equals(author);
    if (!signs || !honest.contains(author) || begun.contains(author)) {
      return;
    }
    begun.add(author);
    if (!members.contains(author)) {
      violations.add(
          author.brief() + " signed on a target chain but is not in the target committee");
    } else if (!mayBegin.test(author)) {
      violations.add(author.brief() + " signed on a target chain before it left the source chains");
    }
  }

  /** Checks the blocks that were decided since the last call. */
  void poll(SimStore alpha, SimStore delta) {
    while (alphaSeen < alpha.height()) {
      alphaSeen++;
      check("new alpha", alpha.block(alphaSeen).orElseThrow());
    }
    while (deltaSeen < delta.height()) {
      deltaSeen++;
      CertifiedBlock block = delta.block(deltaSeen).orElseThrow();
      check("new delta", block);
      onAnchor(block.block().header().anchor().orElseThrow().height());
    }
  }

  /**
   * Checks at the end of the simulation that every honest member of the new committee has made
   * progress on both new chains.
   */
  void end(SimWorld alpha, SimWorld delta, List<Integer> arrived) {
    for (int node : arrived) {
      long least = Math.min(alpha.observer.height(node), delta.observer.height(node));
      if (members.contains(alpha.key(node)) && least < SplitPlan.HEIGHTS_AFTER) {
        violations.add("node " + node + " only reached height " + least + " on a target chain");
      }
    }
  }

  private void onAnchor(long anchor) {
    if (deltaSeen == 1 && anchor < gate) {
      violations.add("new delta begins at anchor " + anchor + ", expected at least " + gate);
    }
    if (anchor < anchored) {
      violations.add(
          lenientFormat(
              "new delta block %s is anchored at %s, below the previous anchor %s",
              deltaSeen, anchor, anchored));
    }
    anchored = anchor;
  }

  private void check(String chain, CertifiedBlock block) {
    long height = block.block().height();
    long nonMembers =
        block.certificate().signatures().stream()
            .filter(s -> !members.contains(s.validator()))
            .count();
    if (nonMembers > 0) {
      violations.add(chain + " " + height + " is signed by " + nonMembers + " non-members");
    }
    if (!block.block().header().nextCommittee().equals(members.hash())
        || block.block().header().upgrade().isPresent()) {
      violations.add(chain + " " + height + " changes the target committee");
    }
  }
}
