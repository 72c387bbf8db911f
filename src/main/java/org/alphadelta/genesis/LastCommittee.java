package org.alphadelta.genesis;

import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.ledger.CommitteeChange;

/** Verifies the validator changes that lead from an Alpha genesis to the voters on its upgrade. */
final class LastCommittee {
  private LastCommittee() {}

  /** Returns the first problem, or empty if each committee passed the chain to the next in time. */
  static Optional<Rejection> check(
      ChainId chain,
      Committee founders,
      List<CommitteeChange> changes,
      long activationHeight,
      SignatureVerifier verifier) {
    Committee committee = founders;
    long height = 0;
    for (CommitteeChange change : changes) {
      Header header = change.header();
      boolean follows =
          header.chain().equals(chain)
              && header.height() > height
              && header.height() < activationHeight
              && header.upgrade().isEmpty()
              && header.committee().equals(committee.hash())
              && header.nextCommittee().equals(change.next().hash())
              && !change.next().equals(committee)
              && !change.next().isEmpty()
              && change.certificate().height() == header.height()
              && change.certificate().value().equals(header.hash());
      if (!follows) {
        return Optional.of(
            Rejection.of(
                "change-wrong",
                "Block " + header.height() + " does not pass the chain to the claimed committee."));
      }
      Optional<Rejection> unsigned =
          Certificates.verify(change.certificate(), chain, committee, verifier);
      if (unsigned.isPresent()) {
        return unsigned;
      }
      committee = change.next();
      height = header.height();
    }
    return Optional.empty();
  }
}
