package org.alphadelta.protocol.genesis;

import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.governance.ProposalTerms;

/**
 * An upgrade, as the source Alpha or a certificate shows it.
 *
 * @param voters the committee that signed the activation block
 * @param remaining the committee after that block
 */
public record ApprovedUpgrade(
    GenesisPairId source,
    Hash proposal,
    ProposalTerms terms,
    Committee voters,
    Committee remaining) {
  public static ApprovedUpgrade of(UpgradeCertificate certificate) {
    return new ApprovedUpgrade(
        UpgradeCertificates.source(certificate),
        certificate.proposal(),
        certificate.terms(),
        certificate.committee(),
        certificate.stayers());
  }
}
