package org.alphadelta.signer.policy;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerFrame;

/**
 * An upgrade proposal whose id the signer has recomputed from its terms.
 *
 * @param source the Alpha chain that votes on it
 * @param voters the committee that has approved it, if a certificate says so
 */
@Encoded(maxBytes = SignerFrame.MAX_BYTES)
public record ShownUpgrade(
    @Field(1) ChainId source,
    @Field(2) Hash proposal,
    @Field(3) ProposalTerms terms,
    @Field(4) Optional<Committee> voters)
    implements Canonical {

  public GenesisPairId target() {
    return UpgradeCertificates.successor(terms);
  }

  /** Returns the only readiness report that fits the terms. */
  Payload.AttestReadiness readiness() {
    return new Payload.AttestReadiness(
        proposal, terms.alphaExpectedHash(), terms.deltaExpectedHash());
  }
}
