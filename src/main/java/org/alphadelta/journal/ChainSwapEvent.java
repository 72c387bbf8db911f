package org.alphadelta.journal;

import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * The events of an upgrade, which moves this validator from its current chains (the source) to new
 * chains (the target). They are stored in the journal stream {@code succession}.
 */
public sealed interface ChainSwapEvent extends Canonical {
  Hash proposal();

  /**
   * This machine passed the checks that precede a proposed upgrade (the preflight). It rebuilt the
   * new Alpha and Delta genesis blocks, they match the proposal, and the disk has enough space.
   */
  record Preflighted(
      @Field(1) Hash proposal,
      @Field(2) GenesisPairId source,
      @Field(3) GenesisPairId target,
      @Field(4) long activationHeight)
      implements ChainSwapEvent {}

  /**
   * The upgrade begins, because the old Alpha chain approved the proposal in {@code block} at
   * {@code height}. {@code certificate} proves the approval.
   *
   * @param chosen whether the operator began it with {@code adn upgrade follow}, or by a recovery
   *     on later chains. Otherwise the certificate holds this validator's Yes.
   */
  @Encoded(maxBytes = UpgradeCertificate.MAX_BYTES + Codec.SMALL_BYTES)
  record Activated(
      @Field(1) Hash proposal,
      @Field(2) GenesisPairId source,
      @Field(3) long height,
      @Field(4) Hash block,
      @Field(5) UpgradeCertificate certificate,
      @Field(6) boolean chosen)
      implements ChainSwapEvent, Dated {
    @Override
    public long occurredMillis() {
      return certificate.activation().timeMillis();
    }
  }

  /**
   * After the upgrade was approved, this node rebuilt the new Alpha and Delta genesis blocks, and
   * both match the proposal.
   */
  record AlphaGenesisVerified(@Field(1) Hash proposal, @Field(2) Hash alpha)
      implements ChainSwapEvent {}

  /**
   * The node starts the new Alpha chain that the upgrade creates. All files for the new chains are
   * on disk, and the file {@code chains/current} names the new chains as the ones to run.
   */
  record AlphaStarted(@Field(1) Hash proposal, @Field(2) GenesisPairId target)
      implements ChainSwapEvent, PairStarted {}

  /**
   * The new Alpha chain of the upgrade has finalized the minimum number of blocks that must exist
   * before the new Delta chain may start.
   */
  record AlphaStable(@Field(1) Hash proposal, @Field(2) long height, @Field(3) Hash head)
      implements ChainSwapEvent, FromBlock {
    @Override
    public Place place() {
      return Place.onAlpha(height, head);
    }
  }

  /**
   * The stored genesis of the new Delta chain matches the upgrade proposal, and refers to the new
   * Alpha chain, which is already running.
   */
  record DeltaGenesisVerified(@Field(1) Hash proposal, @Field(2) Hash delta)
      implements ChainSwapEvent {}

  record DeltaStarted(@Field(1) Hash proposal, @Field(2) GenesisPairId target)
      implements ChainSwapEvent {}

  /** The upgrade is complete: the new Delta chain has executed its first block. */
  record Completed(@Field(1) Hash proposal, @Field(2) long height, @Field(3) Hash block)
      implements ChainSwapEvent, FromBlock {
    @Override
    public Place place() {
      return new Place(ChainKind.DELTA, height, block);
    }
  }

  /**
   * The old Delta chain has committed the last block that the validators leaving in this upgrade
   * must sign. This validator now has no more duties on the old chains.
   */
  record SourceClosed(@Field(1) Hash proposal, @Field(2) long height, @Field(3) Hash block)
      implements ChainSwapEvent, FromBlock {
    @Override
    public Place place() {
      return new Place(ChainKind.DELTA, height, block);
    }
  }

  /** The upgrade cannot continue. When a retry succeeds, {@link Resumed} is recorded. */
  @Encoded(maxBytes = Blocked.MAX_BYTES)
  record Blocked(
      @Field(1) Hash proposal,
      @Field(2) GenesisPairId source,
      @Field(3) GenesisPairId target,
      @Field(4) long activationHeight,
      @Field(5) Obstacle obstacle)
      implements ChainSwapEvent {
    /**
     * The maximum encoded size of this event in bytes. Most of it is for the three text fields of
     * the {@link Obstacle}.
     */
    public static final int MAX_BYTES = 8 * Codec.SMALL_BYTES;
  }

  /**
   * The upgrade was blocked by {@code obstacle}, and a retry has now succeeded. The next event in
   * the journal records the step that succeeded.
   */
  @Encoded(maxBytes = Blocked.MAX_BYTES)
  record Resumed(@Field(1) Hash proposal, @Field(2) Obstacle obstacle, @Field(3) Occasion occasion)
      implements ChainSwapEvent {}

  /**
   * The chain can no longer approve this upgrade proposal, so the node has stopped preparing for
   * it.
   */
  record Dropped(@Field(1) Hash proposal) implements ChainSwapEvent {}

  /**
   * An upgrade to mainnet has finished its work in this process. The home has the files of the
   * mainnet chains, and the mainnet build of adn must now be started to run them.
   */
  record HandedOver(@Field(1) Hash proposal, @Field(2) GenesisPairId target)
      implements ChainSwapEvent {}
}
