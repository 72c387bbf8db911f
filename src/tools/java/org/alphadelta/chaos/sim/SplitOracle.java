package org.alphadelta.chaos.sim;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.Payload;

/**
 * Checks the old Alpha and Delta chains during a simulated upgrade, without using the node's own
 * rules. Each Delta block refers to an Alpha block. The first Delta block that refers to the
 * upgrade's activation height is called the closing block.
 *
 * <p>Three rules are checked. First, exactly the Yes voters leave the committee: on Alpha after the
 * activation height, and on Delta after the closing block. Second, the Alpha heights that Delta
 * refers to never decrease. Third, there is exactly one closing block, and no earlier Delta block
 * refers to a greater Alpha height.
 */
final class SplitOracle {
  private final Committee founders;
  private final long activation;
  private final SortedSet<PublicKey> yes = new TreeSet<>();
  private final List<String> violations = new ArrayList<>();
  private boolean approved;
  private long alphaSeen;
  private long deltaSeen;
  private long anchored;
  private final SortedSet<Hash> passing = new TreeSet<>();
  private OptionalLong closing = OptionalLong.empty();

  SplitOracle(Committee founders, long activation) {
    this.founders = founders;
    this.activation = activation;
  }

  List<String> violations() {
    return List.copyOf(violations);
  }

  boolean clean() {
    return violations.isEmpty();
  }

  boolean approved() {
    return approved;
  }

  /**
   * Returns the height of the last Delta block that the pre-upgrade committee signs, or empty until
   * that block is decided.
   */
  OptionalLong closing() {
    return closing;
  }

  Committee stayers() {
    return founders.without(yes);
  }

  /**
   * Returns the node's Alpha height, capped at the highest Alpha height that a Delta block may
   * currently refer to. During an upgrade, the cap is the activation height.
   */
  long capped(HonestChain alpha) {
    return approved && closing.isEmpty() ? Math.min(alpha.height(), activation) : alpha.height();
  }

  /**
   * Checks a Delta consensus message that {@code author} sends. While the pre-upgrade committee
   * still signs on Delta, a Delta block must not refer to an Alpha block above the upgrade's
   * activation height. An honest node that proposes or votes for such a block is reported.
   *
   * @param body the proposed block, if the message is a proposal
   */
  void onDelta(PublicKey author, boolean honest, ConsensusMessage message, Optional<Block> body) {
    if (message instanceof ConsensusMessage.ProposalMessage && body.isPresent()) {
      Block block = body.get();
      boolean open = closing.isEmpty() || block.height() <= closing.getAsLong();
      if (open && block.header().anchor().filter(a -> a.height() > activation).isPresent()) {
        passing.add(block.hash());
        accuse(author, honest && approved, "proposes");
      }
    } else if (message instanceof ConsensusMessage.VoteMessage m
        && m.vote().vote().value().filter(passing::contains).isPresent()) {
      accuse(author, honest && approved, "votes for");
    }
  }

  private void accuse(PublicKey author, boolean wrong, String does) {
    if (wrong) {
      violations.add(
          lenientFormat(
              "%s %s a delta block anchored above activation height %s before the closing block",
              author.brief(), does, activation));
    }
  }

  /** Checks the blocks that were decided since the last call. */
  void poll(SimStore alpha, SimStore delta) {
    while (alphaSeen < alpha.height()) {
      alphaSeen++;
      onAlpha(alpha.block(alphaSeen).orElseThrow());
    }
    while (deltaSeen < delta.height()) {
      deltaSeen++;
      onDelta(delta.block(deltaSeen).orElseThrow());
    }
  }

  private void onAlpha(CertifiedBlock block) {
    checkSigners("alpha", block, approved);
    block.block().transactions().stream()
        .map(t -> t.transaction())
        .filter(t -> t.payload() instanceof Payload.CastVote v && v.ballot() == Ballot.YES)
        .forEach(t -> yes.add(t.sender()));
    boolean names = block.block().header().upgrade().isPresent();
    if (names && (approved || alphaSeen != activation)) {
      violations.add(
          lenientFormat(
              "alpha activates an upgrade at height %s, expected only at height %s",
              alphaSeen, activation));
    }
    approved = approved || names;
    Committee next = approved ? stayers() : founders;
    if (!block.block().header().nextCommittee().equals(next.hash())) {
      violations.add(
          lenientFormat(
              "alpha block %s has the wrong next committee; expected one of size %s",
              alphaSeen, next.size()));
    }
  }

  private void onDelta(CertifiedBlock block) {
    checkSigners("delta", block, closing.isPresent());
    long anchor = block.block().header().anchor().orElseThrow().height();
    if (anchor < anchored) {
      violations.add(
          lenientFormat(
              "delta block %s is anchored at %s, below the previous anchor %s",
              deltaSeen, anchor, anchored));
    }
    if (approved && anchored < activation && anchor > activation) {
      violations.add(
          lenientFormat(
              "delta block %s skips activation height %s with anchor %s",
              deltaSeen, activation, anchor));
    }
    if (approved && anchored < activation && anchor == activation) {
      if (closing.isPresent()) {
        violations.add(
            lenientFormat(
                "delta block %s is a second closing block after block %s",
                deltaSeen, closing.getAsLong()));
      }
      closing = OptionalLong.of(deltaSeen);
    }
    anchored = anchor;
  }

  private void checkSigners(String chain, CertifiedBlock block, boolean split) {
    Committee committee = split ? stayers() : founders;
    long nonMembers =
        block.certificate().signatures().stream()
            .filter(s -> !committee.contains(s.validator()))
            .count();
    if (nonMembers > 0) {
      violations.add(
          lenientFormat(
              "%s %s is signed by %s departed validators",
              chain, block.block().height(), nonMembers));
    }
  }

  /**
   * Checks the nodes' heights on the old chains at the end of a simulated upgrade. Validators that
   * voted Yes must have stopped exactly where the upgrade removed them from each committee. The
   * other validators must have continued. If all voted Yes, both old chains must have ended.
   *
   * @param arrived the honest nodes that are still running
   * @param goesOn whether less than a third of the validators that stay on the old chains are
   *     faulty
   */
  void end(SimWorld alpha, SimWorld delta, List<Integer> arrived, boolean goesOn) {
    if (!approved) {
      if (closing.isPresent()) {
        violations.add("delta has a closing block although no upgrade was approved");
      }
      return;
    }
    if (closing.isEmpty()) {
      violations.add("no closing block on delta");
      return;
    }
    long last = closing.getAsLong();
    for (int node : arrived) {
      boolean stays = stayers().contains(alpha.key(node));
      long more = stays && goesOn ? SplitPlan.HEIGHTS_AFTER : 0;
      boolean exact = !stays;
      check("alpha", node, alpha.observer.height(node), activation + more, exact);
      check("delta", node, delta.observer.height(node), last + more, exact);
    }
    if (stayers().isEmpty() && (alphaSeen != activation || deltaSeen != last)) {
      violations.add(
          lenientFormat(
              "no validator remained, but alpha and delta continued to heights %s, %s",
              alphaSeen, deltaSeen));
    }
  }

  private void check(String chain, int node, long height, long expected, boolean exact) {
    if (height < expected || exact && height > expected) {
      violations.add(
          "node " + node + " ended at " + chain + " " + height + ", expected " + expected);
    }
  }
}
