package org.alphadelta.node.chain.pair;

import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.storage.signing.SigningFolder;

/**
 * The raised watermarks of this validator, and the chains on which signing is disabled, for its
 * status. The home's files are read once, and the signer reports its states.
 */
public record RaisedWatermarks(Map<ChainId, SignRecord> stored, Optional<SignerChannels> signer) {

  static RaisedWatermarks of(NodeEnvironment node) {
    Optional<ValidatorId> self = node.keys().map(ValidatorKeys::identity);
    Map<ChainId, SignRecord> stored =
        new SigningFolder(node.home())
            .readEntries().stream()
                .filter(SigningFolder.State.class::isInstance)
                .map(entry -> ((SigningFolder.State) entry).record())
                .filter(record -> self.equals(Optional.of(record.validator())))
                .collect(toUnmodifiableMap(SignRecord::chain, record -> record));
    return new RaisedWatermarks(stored, SignerChannels.of(node.keys()));
  }

  /** The files stand in until the signer has reported on a chain. */
  private Optional<SignRecord> findSigningState(ChainId chain) {
    return signer.flatMap(one -> one.findState(chain)).or(() -> findStored(chain));
  }

  private Optional<SignRecord> findStored(ChainId chain) {
    return Optional.ofNullable(stored.get(chain));
  }

  /** Returns the last signable height that the home had for a chain when it was opened. */
  Optional<Long> findLastSignableHeight(ChainId chain) {
    return findStored(chain).flatMap(SignRecord::lastHeight);
  }

  /**
   * Returns why the validator never signs on a chain again. The home can stop without its signer.
   */
  public Optional<DisabledReason> findDisabledReason(ChainId chain) {
    return signer
        .flatMap(remote -> remote.permanentRefusalReason(chain))
        .or(() -> findStored(chain).flatMap(SignRecord::disabledReason));
  }

  /**
   * Returns the last height at which the validator may not vote in the first round. It is 0 if
   * there is none, as on a chain with a {@link #findDisabledReason}.
   */
  public long lastHeightWithheldFromVoting(ChainId chain) {
    return findSigningState(chain)
        .filter(record -> record.isWatermarkRaisedByOperator() && record.disabledReason().isEmpty())
        .map(SignRecord::watermark)
        .map(
            at ->
                at.compareTo(new Position(at.height(), 0, SigningStep.PRECOMMIT)) < 0
                    ? at.height() - 1
                    : at.height())
        .orElse(0L);
  }

  /**
   * Corrects the activity of a validator that would sign the next height but for its signing state.
   */
  Activity overrideActivityIfCannotSign(Activity otherwise, ChainHead head) {
    boolean signs = otherwise == Activity.VALIDATING || otherwise == Activity.WAITING;
    if ((signs || otherwise == Activity.CLOSING) && findDisabledReason(head.chain()).isPresent()) {
      return Activity.BARRED;
    }
    return signs && head.nextHeight() <= lastHeightWithheldFromVoting(head.chain())
        ? Activity.BELOW_WATERMARK
        : otherwise;
  }
}
