package org.alphadelta.harness;

import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.VoteSignature;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.crypto.Ed25519;

/** Checks the certificate of a block from the public API, without the node's own quorum rules. */
public final class Certification {
  private Certification() {}

  /** Returns whether more than two thirds of the committee, and nobody else, signed the block. */
  public static boolean holds(BlockJson block, Committee committee) {
    Header header = Header.CODEC.decode(block.header().canonical()).orThrow();
    CommitCertificate certificate =
        CommitCertificate.CODEC.decode(block.certificate().canonical()).orThrow();
    long signers =
        certificate.signatures().stream()
            .filter(one -> committee.contains(one.validator()))
            .filter(
                one ->
                    Ed25519.verifier()
                        .verify(
                            one.validator(),
                            certificate.vote(one.validator()).signingBytes(header.chain()),
                            one.signature()))
            .map(VoteSignature::validator)
            .distinct()
            .count();
    return header.committee().equals(committee.hash())
        && certificate.value().equals(header.hash())
        && signers == certificate.signatures().size()
        && 3 * signers > 2L * committee.size();
  }
}
