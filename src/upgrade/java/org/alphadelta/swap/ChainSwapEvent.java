package org.alphadelta.swap;

import org.alphadelta.actor.UpgradeProtocol.Occasion;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.journal.PairStarted;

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
      implements ChainSwapEvent {
    public static final Codec<Preflighted> CODEC =
        Codec.of(Preflighted.class, "preflighted", Codec.SMALL_BYTES);
  }

  /**
   * The upgrade begins, because the old Alpha chain approved the proposal in {@code block} at
   * {@code height}. {@code certificate} proves the approval.
   *
   * @param chosen whether the operator began it with {@code adn upgrade follow}. Otherwise the
   *     certificate holds this validator's Yes.
   */
  record Activated(
      @Field(1) Hash proposal,
      @Field(2) GenesisPairId source,
      @Field(3) long height,
      @Field(4) Hash block,
      @Field(5) UpgradeCertificate certificate,
      @Field(6) boolean chosen)
      implements ChainSwapEvent {
    public static final Codec<Activated> CODEC =
        Codec.of(Activated.class, "activated", UpgradeCertificate.MAX_BYTES + Codec.SMALL_BYTES);
  }

  /**
   * After the upgrade was approved, this node rebuilt the new Alpha and Delta genesis blocks, and
   * both match the proposal.
   */
  record AlphaGenesisVerified(@Field(1) Hash proposal, @Field(2) Hash alpha)
      implements ChainSwapEvent {
    public static final Codec<AlphaGenesisVerified> CODEC =
        Codec.of(AlphaGenesisVerified.class, "alpha genesis verified", Codec.SMALL_BYTES);
  }

  /**
   * The node starts the new Alpha chain that the upgrade creates. All files for the new chains are
   * on disk, and the file {@code chains/current} names the new chains as the ones to run.
   */
  record AlphaStarted(@Field(1) Hash proposal, @Field(2) GenesisPairId target)
      implements ChainSwapEvent, PairStarted {
    public static final Codec<AlphaStarted> CODEC =
        Codec.of(AlphaStarted.class, "alpha started", Codec.SMALL_BYTES);
  }

  /**
   * The new Alpha chain of the upgrade has finalized the minimum number of blocks that must exist
   * before the new Delta chain may start.
   */
  record AlphaStable(@Field(1) Hash proposal, @Field(2) long height, @Field(3) Hash head)
      implements ChainSwapEvent {
    public static final Codec<AlphaStable> CODEC =
        Codec.of(AlphaStable.class, "alpha stable", Codec.SMALL_BYTES);
  }

  /**
   * The stored genesis of the new Delta chain matches the upgrade proposal, and refers to the new
   * Alpha chain, which is already running.
   */
  record DeltaGenesisVerified(@Field(1) Hash proposal, @Field(2) Hash delta)
      implements ChainSwapEvent {
    public static final Codec<DeltaGenesisVerified> CODEC =
        Codec.of(DeltaGenesisVerified.class, "delta genesis verified", Codec.SMALL_BYTES);
  }

  record DeltaStarted(@Field(1) Hash proposal, @Field(2) GenesisPairId target)
      implements ChainSwapEvent {
    public static final Codec<DeltaStarted> CODEC =
        Codec.of(DeltaStarted.class, "delta started", Codec.SMALL_BYTES);
  }

  /** The upgrade is complete: the new Delta chain has executed its first block. */
  record Completed(@Field(1) Hash proposal, @Field(2) long height, @Field(3) Hash block)
      implements ChainSwapEvent {
    public static final Codec<Completed> CODEC =
        Codec.of(Completed.class, "completed", Codec.SMALL_BYTES);
  }

  /**
   * The old Delta chain has committed the last block that the validators leaving in this upgrade
   * must sign. This validator now has no more duties on the old chains.
   */
  record SourceClosed(@Field(1) Hash proposal, @Field(2) long height, @Field(3) Hash block)
      implements ChainSwapEvent {
    public static final Codec<SourceClosed> CODEC =
        Codec.of(SourceClosed.class, "source closed", Codec.SMALL_BYTES);
  }

  /** The upgrade cannot continue. When a retry succeeds, {@link Resumed} is recorded. */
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

    public static final Codec<Blocked> CODEC = Codec.of(Blocked.class, "blocked", MAX_BYTES);
  }

  /**
   * The upgrade was blocked by {@code obstacle}, and a retry has now succeeded. The next event in
   * the journal records the step that succeeded.
   */
  record Resumed(@Field(1) Hash proposal, @Field(2) Obstacle obstacle, @Field(3) Occasion occasion)
      implements ChainSwapEvent {
    public static final Codec<Resumed> CODEC =
        Codec.of(Resumed.class, "resumed", Blocked.MAX_BYTES);
  }

  /**
   * The chain can no longer approve this upgrade proposal, so the node has stopped preparing for
   * it.
   */
  record Dropped(@Field(1) Hash proposal) implements ChainSwapEvent {
    public static final Codec<Dropped> CODEC =
        Codec.of(Dropped.class, "dropped", Codec.SMALL_BYTES);
  }

  /**
   * An upgrade to mainnet has finished its work in this process. The home has the files of the
   * mainnet chains, and the mainnet build of adn must now be started to run them.
   */
  record HandedOver(@Field(1) Hash proposal, @Field(2) GenesisPairId target)
      implements ChainSwapEvent {
    public static final Codec<HandedOver> CODEC =
        Codec.of(HandedOver.class, "handed over", Codec.SMALL_BYTES);
  }

  @Override
  default Bytes canonical() {
    return switch (this) {
      case Preflighted e -> Preflighted.CODEC.encode(e);
      case Activated e -> Activated.CODEC.encode(e);
      case AlphaGenesisVerified e -> AlphaGenesisVerified.CODEC.encode(e);
      case AlphaStarted e -> AlphaStarted.CODEC.encode(e);
      case AlphaStable e -> AlphaStable.CODEC.encode(e);
      case DeltaGenesisVerified e -> DeltaGenesisVerified.CODEC.encode(e);
      case DeltaStarted e -> DeltaStarted.CODEC.encode(e);
      case Completed e -> Completed.CODEC.encode(e);
      case SourceClosed e -> SourceClosed.CODEC.encode(e);
      case Blocked e -> Blocked.CODEC.encode(e);
      case Resumed e -> Resumed.CODEC.encode(e);
      case Dropped e -> Dropped.CODEC.encode(e);
      case HandedOver e -> HandedOver.CODEC.encode(e);
    };
  }
}
