package org.alphadelta.protocol.ledger.pool;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.governance.ProposalRules;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * One step of validating a transaction that costs about as much as a signature check. The mempool
 * leaves these steps to its caller, which can schedule them fairly among peers.
 *
 * <p>The results do not depend on chain state. A peer that forwards a transaction which fails a
 * step is therefore dishonest, however far it is ahead or behind.
 */
public sealed interface CostlyCheck {
  /** Returns why the transaction is invalid, or empty if it passes this step. */
  Optional<Rejection> run(SignatureVerifier verifier);

  record OfSignature(SignedTransaction signed) implements CostlyCheck {
    @Override
    public Optional<Rejection> run(SignatureVerifier verifier) {
      return signed.verify(verifier)
          ? Optional.empty()
          : Optional.of(LedgerRejections.badSignature(signed.transaction().sender()));
    }
  }

  /** Checks a proposal's terms, except for its keys and its chances with the committee. */
  record OfTerms(ChainId chain, ProposalTerms terms) implements CostlyCheck {
    @Override
    public Optional<Rejection> run(SignatureVerifier verifier) {
      return ProposalRules.checkTargetAndGenesisHeaders(terms, chain);
    }
  }

  /** Validates one key that a proposal adds to the committee. */
  record OfKey(PublicKey key) implements CostlyCheck {
    @Override
    public Optional<Rejection> run(SignatureVerifier verifier) {
      return ProposalRules.checkKey(key);
    }
  }

  /** Returns a transaction's steps in the order in which to run them, the signature first. */
  static List<CostlyCheck> of(SignedTransaction signed, Committee committee) {
    if (!(signed.transaction().payload() instanceof Payload.SubmitProposal(ProposalTerms terms))) {
      return List.of(new OfSignature(signed));
    }
    return Stream.<CostlyCheck>concat(
            Stream.of(new OfSignature(signed), new OfTerms(signed.transaction().chain(), terms)),
            ProposalRules.newKeys(terms, committee).stream().map(OfKey::new))
        .toList();
  }
}
