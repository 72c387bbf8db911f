package org.alphadelta.signer.serve;

import java.io.IOException;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.consensus.signing.SigningVerdict;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.log.LogCode;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.store.signing.FileSignState;

/**
 * Applies the double-signing rule on one chain, for all keys and all nodes of the validator. Each
 * chain has its own lock, so Alpha and Delta do not wait for each other's sync.
 */
final class ChainGuard {
  private final FileSignState state;
  private SignRecord record;

  ChainGuard(FileSignState state, SignRecord record) {
    this.state = state;
    this.record = record;
  }

  /** Returns the refusal or the signature. A new signature has been synced to disk, once. */
  synchronized SignerMessage sign(OwnMessage unsigned, Signer key) throws IOException {
    return switch (record.judge(unsigned)) {
      case SigningVerdict.Refused refused -> SignerMessage.Refused.of(refused.reason());
      // A state that came from a node may lack the signature. Signing again gives the same one.
      case SigningVerdict.Repeat repeat ->
          new SignerMessage.Signed(key.sign(unsigned.signingBytes(record.chain())));
      case SigningVerdict.Fresh fresh -> {
        Signature signature = key.sign(unsigned.signingBytes(record.chain()));
        store(record.signed(with(unsigned, signature)));
        yield new SignerMessage.Signed(signature);
      }
    };
  }

  /** Sets or lowers the terminal mark. */
  synchronized SignRecord stopAfter(long height) throws IOException {
    SignRecord stopped = record.stoppedAfter(Math.min(height, Long.MAX_VALUE - 1));
    if (!stopped.equals(record)) {
      store(stopped);
      LogCode.SIGNER_MARKED.log(
          "at the node's request, nothing will be signed on {} above height {}",
          record.chain(),
          height);
    }
    return record;
  }

  synchronized SignRecord record() {
    return record;
  }

  synchronized void close() {
    state.close();
  }

  private void store(SignRecord next) throws IOException {
    state.store(next);
    record = next;
  }

  private static OwnMessage with(OwnMessage unsigned, Signature signature) {
    return switch (unsigned) {
      case OwnMessage.OfProposal one -> new OwnMessage.OfProposal(one.proposal(), signature);
      case OwnMessage.OfVote one ->
          new OwnMessage.OfVote(new SignedVote(one.signed().vote(), signature));
    };
  }
}
