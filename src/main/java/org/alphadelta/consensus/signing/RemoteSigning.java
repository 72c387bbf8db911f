package org.alphadelta.consensus.signing;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;

/** The one request that a chain has open at a remote signer (consensus rule 31). */
final class RemoteSigning {
  /** Work on this node's disk that runs while the signer writes to its own. */
  interface Meanwhile {
    void run() throws IOException;
  }

  private record Open(Bytes message, RemoteSigner.Request request) {}

  private Optional<Open> open = Optional.empty();

  /**
   * Returns the signature, or empty if the caller must ask again later. A signature is returned
   * only after {@code meanwhile} has run.
   *
   * @throws SignerRefused if the signer has refused for good
   */
  Optional<Signature> sign(RemoteSigner signer, Bytes message, Meanwhile meanwhile)
      throws IOException {
    Optional<Open> earlier = open.filter(sent -> sent.message().equals(message));
    open = Optional.empty();
    try {
      Open sent =
          earlier.orElseGet(() -> new Open(message, signer.request(message, Optional.empty())));
      meanwhile.run();
      Optional<Signature> signature = sent.request().poll();
      open = signature.isEmpty() ? Optional.of(sent) : Optional.empty();
      return signature;
    } catch (SignerUnavailable away) {
      return Optional.empty();
    } catch (SignerRefused refused) {
      if (refused.awaitsApproval()) {
        return Optional.empty(); // the chain may be waiting for just this message
      }
      throw refused;
    }
  }
}
