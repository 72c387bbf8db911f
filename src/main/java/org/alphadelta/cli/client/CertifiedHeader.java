package org.alphadelta.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.VerifiedSignatures;

/** Reads a block's header as a node serves it, and believes it on its committee's signatures. */
public final class CertifiedHeader {
  private CertifiedHeader() {}

  /** The header that a block claims to have, unverified. */
  public static Header claimed(JsonNode block) {
    return RemoteGenesis.decoded(block.path("header").path("canonical"), Header.CODEC);
  }

  /**
   * The header at a height of a chain; exit code 3 when this committee did not certify it.
   *
   * @param source who or what says so, for the message
   */
  public static Header of(
      JsonNode block, long height, ChainId chain, Committee committee, Object source) {
    Header header = claimed(block);
    CommitCertificate certificate =
        RemoteGenesis.decoded(block.path("certificate").path("canonical"), CommitCertificate.CODEC);
    if (!header.chain().equals(chain)
        || header.height() != height
        || certificate.height() != height
        || !certificate.value().equals(header.hash())) {
      throw OperatorError.no(
          source.toString(),
          "a certificate of block " + certificate.value() + " at height " + certificate.height(),
          "one of block " + header.hash() + " at height " + height + " of " + chain);
    }
    Optional<Rejection> uncertified =
        Certificates.verify(
            certificate, chain, committee, new VerifiedSignatures(Ed25519.verifier()));
    uncertified.ifPresent(
        rejection -> {
          throw OperatorError.no(
              source.toString(), rejection.sentence(), "a block that its committee certified");
        });
    return header;
  }

  /**
   * Whether a header of the genesis committee hands the chain to those that a later one names. One
   * upgrade is approved per chain, ever, so only block H of Alpha and block D of Delta do.
   */
  public static boolean handsOver(Header last, Committee stayers, Header later) {
    return last.height() < later.height()
        && last.nextCommittee().equals(later.committee())
        && stayers.hash().equals(later.committee());
  }
}
