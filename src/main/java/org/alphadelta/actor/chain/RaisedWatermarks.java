package org.alphadelta.actor.chain;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.crypto.ValidatorKeys;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.store.signing.SigningFolder;

/**
 * The signing states whose watermark an operator has raised, for status and governance. A home's
 * states are read once, because they can only be raised while the node is stopped. A remote signer
 * reports its own.
 */
public record RaisedWatermarks(Supplier<List<SignRecord>> records) {
  public static RaisedWatermarks of(NodeEnvironment node) {
    Optional<SignerChannels> signer = SignerChannels.of(node.keys());
    if (signer.isPresent()) {
      return new RaisedWatermarks(signer.get()::states);
    }
    Optional<ValidatorId> self = node.keys().map(ValidatorKeys::identity);
    List<SignRecord> stored =
        new SigningFolder(node.home())
            .entries().stream()
                .filter(SigningFolder.State.class::isInstance)
                .map(entry -> ((SigningFolder.State) entry).record())
                .filter(record -> self.equals(Optional.of(record.validator())))
                .toList();
    return new RaisedWatermarks(() -> stored);
  }

  /**
   * Returns the last height at which the validator may not vote in the first round, or 0. After
   * {@code adn signer stop}, that is {@code Long.MAX_VALUE}.
   */
  public long withheldHeight(ChainId chain) {
    if (records.get().stream()
        .anyMatch(one -> one.chain().equals(chain) && one.lastHeight().equals(Optional.of(0L)))) {
      return Long.MAX_VALUE;
    }
    return records.get().stream()
        .filter(SignRecord::isRaised)
        .filter(record -> record.chain().equals(chain))
        .map(SignRecord::watermark)
        .mapToLong(
            at ->
                at.compareTo(new Position(at.height(), 0, SigningStep.PRECOMMIT)) < 0
                    ? at.height() - 1
                    : at.height())
        .max()
        .orElse(0);
  }

  /** Corrects the activity of a validator that would sign the next height but for its watermark. */
  Activity activity(Activity otherwise, ChainHead head) {
    boolean signs = otherwise == Activity.VALIDATING || otherwise == Activity.WAITING;
    return signs && head.nextHeight() <= withheldHeight(head.chain())
        ? Activity.BELOW_WATERMARK
        : otherwise;
  }
}
