package org.alphadelta.node.voting;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signature;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerMessage;

/** A key at a remote signer that answers every question about a Yes with the same code. */
record DismissingKey(PublicKey publicKey, AtomicReference<String> code)
    implements RemoteSigner, SignerChannels.Key {
  DismissingKey(PublicKey publicKey) {
    this(publicKey, new AtomicReference<>("signer-yes-open"));
  }

  void dismiss() {
    code.set(SignerMessage.Refused.DISMISSED);
  }

  @Override
  public SignerChannels channels() {
    SignerChannels.Session session =
        asked -> CompletableFuture.completedFuture(new SignerMessage.Refused(code.get(), "No."));
    return new SignerChannels(() -> Optional.of(session), () -> 0);
  }

  @Override
  public boolean isConnected() {
    return true;
  }

  @Override
  public List<String> describeRequestsAwaitingApproval() {
    return List.of();
  }

  @Override
  public Request request(Bytes message, Optional<Bytes> context) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Signature sign(Bytes message) {
    throw new UnsupportedOperationException();
  }
}
