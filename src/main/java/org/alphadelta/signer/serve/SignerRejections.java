package org.alphadelta.signer.serve;

import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.signer.SignerMessage;

/** The reasons for which the signer refuses a request, apart from those of the signing state. */
final class SignerRejections {
  private SignerRejections() {}

  static Rejection malformed() {
    return Rejection.of(
        "signer-malformed",
        "The signer does not understand the request, or it names another key or chain than it is signed for. Run the same version of adn on both sides.");
  }

  static Rejection unknownKey(PublicKey key) {
    return Rejection.of(
        SignerRefused.UNKNOWN_KEY, "The signer does not hold the key " + key.hex() + ".");
  }

  static Rejection otherNetwork(NetworkId network) {
    return Rejection.of(
        "signer-other-network",
        "The signer was not created for " + network + ", and no approved upgrade leads there.");
  }

  static Rejection unexplained(Hash proposal) {
    return Rejection.of(
        "signer-unexplained",
        "The node has not shown the signer the terms that belong to proposal "
            + proposal.hex()
            + ".");
  }

  static Rejection attestedAnother(Attestation earlier) {
    return Rejection.of(
        "signer-attested-another",
        "This validator has made another attestation for that generation, of "
            + earlier.pair()
            + ".");
  }

  static Rejection noState(ChainId chain) {
    return Rejection.of("signer-no-state", "The signer has no signing state for " + chain + ".");
  }

  static Rejection needsApproval(Permission permission) {
    return Rejection.of(
        SignerMessage.Refused.NEEDS_APPROVAL,
        "The signer's operator must approve this. On the signer's host, run 'adn signer approve "
            + permission.id().hex()
            + "'. Then try again.");
  }

  static Rejection busy() {
    return Rejection.of(
        SignerMessage.Refused.BUSY, "The remote signer has too many requests. Try again later.");
  }
}
