package org.alphadelta.protocol.ledger.block;

import static org.alphadelta.Records.with;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;

/**
 * Whatever the committees of one chain choose to sign, without executing a block. Every block is a
 * copy of {@code model} with another height and other committees.
 */
public record SignedHistory(Block model, Committee founders, List<CommitteeChange> changes) {
  /** The distance between two changes, in blocks. */
  public static final int STEP = 10;

  public SignedHistory(Block model, Committee founders) {
    this(model, founders, List.of());
  }

  public Committee committee() {
    return changes.isEmpty() ? founders : changes.getLast().next();
  }

  /** Returns the history in which the present committee passes the chain to these governors. */
  public SignedHistory to(Integer... governors) {
    return to(Actors.committee(List.of(governors), List.of()));
  }

  public SignedHistory to(Committee next) {
    CertifiedBlock block = block(STEP * (changes.size() + 1L), next);
    List<CommitteeChange> longer = new ArrayList<>(changes);
    longer.add(new CommitteeChange(block.block().header(), block.certificate(), next));
    return new SignedHistory(model, founders, longer);
  }

  /** Returns a block that the present committee has certified. */
  public CertifiedBlock block(long height) {
    return block(height, committee());
  }

  private CertifiedBlock block(long height, Committee next) {
    Header header = with(with(model.header(), "height", height), "committee", committee().hash());
    header = with(header, "epoch", changes.size());
    header = with(header, "ancestorRoot", Forger.fakeAncestorTree(height).root());
    Block block = new Block(with(header, "nextCommittee", next.hash()), model.transactions());
    return TestChains.certify(header.chain(), block, committee().keys());
  }

  public ChainTrust.Followed follow(List<CommitteeChange> shown) {
    return new ChainTrust(model.header().chain(), founders, TestChains.VERIFIER)
        .verifyChanges(shown);
  }

  public ChainTrust trust() {
    return follow(changes).orThrow(why -> new IllegalStateException(why.sentence()));
  }

  public BlockPin pin(long height) {
    return BlockPin.of(trust().history(Optional.empty()), height, block(height).block().hash());
  }
}
