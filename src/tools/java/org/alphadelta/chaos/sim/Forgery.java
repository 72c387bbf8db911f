package org.alphadelta.chaos.sim;

import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Header;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;

/** Derives forged blocks and certificates from genuine ones. */
final class Forgery {
  private Forgery() {}

  /** Returns a block that differs only in its timestamp and is equally valid. */
  static Block later(Block block, long millis) {
    Header h = block.header();
    return new Block(header(h, h.timeMillis() + millis, h.stateRoot()), block.transactions());
  }

  /** Returns a copy of the block with a wrong state root. */
  static Block wrongState(Block block) {
    Header h = block.header();
    return new Block(header(h, h.timeMillis(), SimValue.GENESIS), block.transactions());
  }

  private static Header header(Header h, long timeMillis, Hash stateRoot) {
    return new Header(
        h.chain(),
        h.height(),
        timeMillis,
        h.previous(),
        h.transactionRoot(),
        stateRoot,
        h.committee(),
        h.nextCommittee(),
        h.proposer(),
        h.upgrade(),
        h.anchor());
  }

  /** Returns the block with half of its certificate's signatures removed. */
  static CertifiedBlock truncated(CertifiedBlock certified) {
    CommitCertificate c = certified.certificate();
    return new CertifiedBlock(
        certified.block(),
        CommitCertificate.of(
            c.height(),
            c.round(),
            c.value(),
            c.signatures().subList(0, c.signatures().size() / 2)));
  }

  /** Returns a different block that reuses the genuine block's signatures. */
  static CertifiedBlock foreign(CertifiedBlock certified) {
    CommitCertificate c = certified.certificate();
    Block other = later(certified.block(), 1);
    return new CertifiedBlock(
        other, CommitCertificate.of(c.height(), c.round(), other.hash(), c.signatures()));
  }
}
