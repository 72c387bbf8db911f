package org.alphadelta.journal;

import org.alphadelta.core.Labeled;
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

  @Override
  default long occurredMillis() {
    return lastBlockMillis();
  }

  /** Returns whether every height of the range was missed. Otherwise this sums up stretches. */
  default boolean isUnbroken() {
    return missed() == lastHeight() - firstHeight() + 1;
  }

  /**
   * This node's validator has signed no vote at these heights.
   *
   * @param cause the label of a {@link MissCause}, as text so that later causes stay readable
   * @param detail the observation behind the cause; may be empty
   */
  record HeightsMissed(
      @Field(1) ChainId chain,
      @Field(2) ValidatorId validator,
      @Field(3) long firstHeight,
      @Field(4) long lastHeight,
      @Field(5) long missed,
      @Field(6) long firstBlockMillis,
      @Field(7) long lastBlockMillis,
      @Field(8) String cause,
      @Field(9) String detail)
      implements DutyEvent {
    public HeightsMissed {
      detail = NodeEvent.cut(detail);
    }

    /** Returns the cause and the detail in words. */
    public String reason() {
      return cause
          + Labeled.of(MissCause.class, cause).map(known -> ", " + known.clause()).orElse("")
          + (detail.isEmpty() ? "" : " (" + detail + ")");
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
