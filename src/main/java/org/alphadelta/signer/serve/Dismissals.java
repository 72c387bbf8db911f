package org.alphadelta.signer.serve;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.SignerMessage;

/**
 * Tells a node whether it may give up a Yes, because the operator has dismissed it and it was never
 * signed. Thread-safe.
 *
 * <p>A signer that was recovered, or has taken over a key, does not know what was signed before. It
 * therefore stores in {@code remembered/GENESIS} the Alpha height from which it knows every Yes,
 * and vouches only for later proposals.
 */
final class Dismissals {
  /**
   * The height of the signing state when the signer began to serve a chain, or was last recovered.
   */
  @Encoded(name = "signer remembered since")
  record RememberedSince(@Field(1) ChainId chain, @Field(2) long height) implements Canonical {
    static final Codec<RememberedSince> CODEC = Codec.of(RememberedSince.class);
  }

  private final Approvals approvals;
  private final ServedChains chains;
  private final HashedFiles<RememberedSince> files;
  private final Map<ChainId, Long> heights = new ConcurrentHashMap<>();

  /** Must run before the signer signs, while a recovery still shows in the signing states. */
  Dismissals(SignerHome home, Approvals approvals, ServedChains chains) {
    this.approvals = approvals;
    this.chains = chains;
    this.files = new HashedFiles<>(home, "remembered", RememberedSince.CODEC);
    storeStartHeightsOfNewChains();
  }

  /** Notes the chains that the signer has begun to serve. */
  synchronized void storeStartHeightsOfNewChains() {
    for (ChainId chain : chains.list().chains()) {
      if (chain.kind() == ChainKind.ALPHA && !heights.containsKey(chain)) {
        chains
            .findGuard(chain)
            .ifPresent(guard -> heights.put(chain, loadOrRecordStartHeight(guard.signingState())));
      }
    }
  }

  private long loadOrRecordStartHeight(SignRecord state) {
    ChainId chain = state.chain();
    return files
        .read(chain.genesis())
        .filter(stored -> !state.isWatermarkRaisedByOperator())
        .orElseGet(
            () -> {
              RememberedSince now = new RememberedSince(chain, state.watermark().height());
              files.write(chain.genesis(), now);
              return now;
            })
        .height();
  }

  /**
   * Returns a refusal with the code {@link SignerMessage.Refused#DISMISSED}, or else why the Yes
   * stands.
   */
  Rejection lookUpYesVoteStatus(SignerMessage.AskDismissal asked) {
    Hash id = Permission.yesId(asked.chain(), asked.proposal());
    if (approvals.isSigned(id)) {
      return SignerRejections.yesSigned();
    }
    if (asked.createdAtHeight() <= heights.getOrDefault(asked.chain(), Long.MAX_VALUE)) {
      return SignerRejections.yesPredatesSignerHistory();
    }
    return approvals.isDismissed(id)
        ? SignerRejections.dismissed(id)
        : SignerRejections.yesNotDismissed(id);
  }
}
