package org.alphadelta.cli.client;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.VerifiedSignatures;

/**
 * Verifies the header of a block from an untrusted node against the committee's commit certificate.
 */
public record CertifiedHeader(Header claimed, CommitCertificate certificate) {
  /** Decodes the canonical bytes of a header and its certificate without verifying them. */
  public static CertifiedHeader decode(Bytes header, Bytes certificate) {
    return new CertifiedHeader(
        RemoteGenesis.decoded(header, Header.CODEC),
        RemoteGenesis.decoded(certificate, CommitCertificate.CODEC));
  }

  /**
   * Returns the block's header. Fails with exit code 3 unless {@code committee} signed its commit
   * certificate for this chain and height.
   *
   * @param source the node or file that supplied the block, for error messages
   */
  public Header verified(long height, ChainId chain, Committee committee, Object source) {
    if (!claimed.chain().equals(chain)
        || claimed.height() != height
        || certificate.height() != height
        || !certificate.value().equals(claimed.hash())) {
      throw OperatorError.no(
          lenientFormat(
              "%s: the commit certificate is for block %s at height %s, but must be for block %s"
                  + " at height %s of %s.",
              source, certificate.value(), certificate.height(), claimed.hash(), height, chain));
    }
    Optional<Rejection> uncertified =
        Certificates.verify(
            certificate, chain, committee, new VerifiedSignatures(Ed25519.verifier()));
    uncertified.ifPresent(
        rejection -> {
          throw OperatorError.no(
              lenientFormat(
                  "%s: the block's commit certificate is invalid (%s).",
                  source, rejection.sentence()));
        });
    return claimed;
  }

  /**
   * Returns whether two headers show that an upgrade changed a chain's committee from the genesis
   * committee to {@code remaining}, the validators that stayed on the chain. A chain has at most
   * one approved upgrade, so its committee changes only once.
   *
   * @param last the verified header of the genesis committee's last block; must name {@code
   *     remaining} as the next committee
   * @param later a header that must be higher than {@code last} and have {@code remaining} as its
   *     committee
   */
  public static boolean handsOver(Header last, Committee remaining, Header later) {
    return last.height() < later.height()
        && last.nextCommittee().equals(later.committee())
        && remaining.hash().equals(later.committee());
  }
}
