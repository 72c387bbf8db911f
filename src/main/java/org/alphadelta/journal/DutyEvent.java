package org.alphadelta.journal;

import java.util.Optional;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Field;

/**
 * Heights at which a validator did not vote. A validator misses a height if it is in that height's
 * committee and signs no vote there. Being left out of a certificate is no miss.
 */
public sealed interface DutyEvent extends NodeEvent.Informational, Dated {
  ChainId chain();

  ValidatorId validator();

  long firstHeight();

  long lastHeight();

  /** Returns how many heights were missed. The first and the last are always among them. */
  long missed();

  /** Returns the first block's time in milliseconds since 1970, or 0 if the node lacked it. */
  long firstBlockMillis();

  /** Returns the last block's time in milliseconds since 1970, or 0 if the node lacked it. */
  long lastBlockMillis();

  /** Like a condition, a stretch is dated by its beginning, if that is known. */
  @Override
  default long occurredMillis() {
    return firstBlockMillis() > 0 ? firstBlockMillis() : lastBlockMillis();
  }

  /** Returns whether every height of the range was missed. Otherwise this sums up stretches. */
  default boolean isUnbroken() {
    return missed() == lastHeight() - firstHeight() + 1;
  }

  /**
   * This node's validator has signed no vote at these heights.
   *
   * @param cause a guess that only old journals have. A node now records conditions instead.
   * @param detail the reason for that guess, if it gave one
   */
  record HeightsMissed(
      @Field(1) ChainId chain,
      @Field(2) ValidatorId validator,
      @Field(3) long firstHeight,
      @Field(4) long lastHeight,
      @Field(5) long missed,
      @Field(6) long firstBlockMillis,
      @Field(7) long lastBlockMillis,
      @Field(8) Optional<String> cause,
      @Field(9) Optional<String> detail)
      implements DutyEvent {
    public HeightsMissed { // the encoding omits an empty text
      cause = cause.filter(text -> !text.isEmpty());
      detail = detail.filter(text -> !text.isEmpty()).map(NodeEvent::truncate);
    }
  }

  /**
   * This node took part in these heights, and saw no vote of another member. That member may still
   * have signed votes that did not arrive.
   */
  record ValidatorAbsent(
      @Field(1) ChainId chain,
      @Field(2) ValidatorId validator,
      @Field(3) long firstHeight,
      @Field(4) long lastHeight,
      @Field(5) long missed,
      @Field(6) long firstBlockMillis,
      @Field(7) long lastBlockMillis)
      implements DutyEvent {}
}
