package org.alphadelta.node.voting;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signature;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerMessage;

/** A key at a remote signer that revokes every Yes, and reports these votes. */
public record ScriptedKey(PublicKey publicKey, List<SignerMessage.StandingVote> votes)
    implements RemoteSigner, SignerChannels.Key {
  public ScriptedKey(PublicKey publicKey) {
    this(publicKey, new CopyOnWriteArrayList<>());
  }

  @Override
  public SignerChannels channels() {
    SignerChannels.Session session =
        asked ->
            CompletableFuture.completedFuture(
                asked instanceof SignerMessage.AskDecisions
                    ? new SignerMessage.Decisions(votes, 0, false)
                    : new SignerMessage.Refused(SignerMessage.Refused.REVOKED, "No Yes."));
    return new SignerChannels(() -> Optional.of(session), () -> 0);
  }

  @Override
  public Status status() {
    return new Status(true, 0, List.of(), List.of(), List.of());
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
