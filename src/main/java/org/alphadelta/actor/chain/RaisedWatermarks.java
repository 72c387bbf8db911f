package org.alphadelta.actor.chain;

import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.SigningFolder;

/**
 * The signing states whose watermark an operator has raised, for status and governance. They are
 * read once, because an operator can only raise a watermark while the node is stopped.
 */
public record RaisedWatermarks(List<SignRecord> records) {
  public static RaisedWatermarks read(HomeLayout home, Optional<ValidatorId> self) {
    return new RaisedWatermarks(
        new SigningFolder(home)
            .entries().stream()
                .filter(SigningFolder.State.class::isInstance)
                .map(entry -> ((SigningFolder.State) entry).record())
                .filter(record -> record.isRaised() && self.equals(Optional.of(record.validator())))
                .toList());
  }

  /** Returns the last height at which the validator may not vote in the first round, or 0. */
  public long withheldHeight(ChainId chain) {
    return records.stream()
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
    boolean signs = otherwise == Activity.AGREEING || otherwise == Activity.WAITING;
    return signs && head.nextHeight() <= withheldHeight(head.chain())
        ? Activity.BELOW_WATERMARK
        : otherwise;
  }
}
