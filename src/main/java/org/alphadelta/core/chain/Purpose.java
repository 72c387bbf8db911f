package org.alphadelta.core.chain;

import java.util.Arrays;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.CanonicalWriter;

/**
 * The domain separation tags for signatures. A signature is valid for only one purpose and one
 * chain.
 */
public enum Purpose {
  PROPOSAL("adn/sign/proposal"),
  PREVOTE("adn/sign/prevote"),
  PRECOMMIT("adn/sign/precommit"),
  TRANSACTION("adn/sign/transaction"),
  ATTESTATION("adn/sign/attestation"),
  HANDSHAKE("adn/sign/handshake"),
  ENDPOINT("adn/sign/endpoint"),
  APPLICATION("adn/sign/application"),
  STOP("adn/sign/stop");

  private final String tag;

  Purpose(String tag) {
    this.tag = tag;
  }

  public static Optional<Purpose> ofTag(String tag) {
    return Arrays.stream(values()).filter(purpose -> purpose.tag.equals(tag)).findFirst();
  }

  /** Returns the bytes to sign: the purpose tag, the chain id and then the content. */
  public Bytes signingBytes(ChainId chain, Bytes content) {
    return new CanonicalWriter().text(1, tag).message(2, chain).bytes(3, content).toBytes();
  }
}
