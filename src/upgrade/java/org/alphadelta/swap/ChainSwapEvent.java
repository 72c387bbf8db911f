package org.alphadelta.swap;

import org.alphadelta.actor.UpgradeProtocol.Occasion;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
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
      Hash proposal, GenesisPairId source, GenesisPairId target, long activationHeight)
      implements ChainSwapEvent {
    public static final Codec<Preflighted> CODEC =
        Codec.of(
            "preflighted",
            Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, Preflighted::proposal),
            Field.of(2, "source", GenesisPairId.CODEC, Preflighted::source),
            Field.of(3, "target", GenesisPairId.CODEC, Preflighted::target),
            Field.of(4, "activation_height", FieldType.UINT64, Preflighted::activationHeight),
            Preflighted::new);
  }

  /**
   * The upgrade begins, because the old Alpha chain approved the proposal in {@code block} at
   * {@code height}. {@code certificate} proves the approval.
   */
  record Activated(
      Hash proposal, GenesisPairId source, long height, Hash block, UpgradeCertificate certificate)
      implements ChainSwapEvent {
    public static final Codec<Activated> CODEC =
        Codec.of(
            "activated",
            UpgradeCertificate.MAX_BYTES + Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, Activated::proposal),
            Field.of(2, "source", GenesisPairId.CODEC, Activated::source),
            Field.of(3, "height", FieldType.UINT64, Activated::height),
            Field.of(4, "block", FieldType.HASH, Activated::block),
            Field.of(5, "certificate", UpgradeCertificate.CODEC, Activated::certificate),
            Activated::new);
  }

  /**
   * After the upgrade was approved, this node rebuilt the new Alpha and Delta genesis blocks, and
   * both match the proposal.
   */
  record AlphaGenesisVerified(Hash proposal, Hash alpha) implements ChainSwapEvent {
    public static final Codec<AlphaGenesisVerified> CODEC =
        Codec.of(
            "alpha genesis verified",
            Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, AlphaGenesisVerified::proposal),
            Field.of(2, "alpha", FieldType.HASH, AlphaGenesisVerified::alpha),
            AlphaGenesisVerified::new);
  }

  /**
   * The node starts the new Alpha chain that the upgrade creates. All files for the new chains are
   * on disk, and the file {@code chains/current} names the new chains as the ones to run.
   */
  record AlphaStarted(Hash proposal, GenesisPairId target) implements ChainSwapEvent, PairStarted {
    public static final Codec<AlphaStarted> CODEC =
        Codec.of(
            "alpha started",
            Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, AlphaStarted::proposal),
            Field.of(2, "target", GenesisPairId.CODEC, AlphaStarted::target),
            AlphaStarted::new);
  }

  /**
   * The new Alpha chain of the upgrade has finalized the minimum number of blocks that must exist
   * before the new Delta chain may start.
   */
  record AlphaStable(Hash proposal, long height, Hash head) implements ChainSwapEvent {
    public static final Codec<AlphaStable> CODEC =
        Codec.of(
            "alpha stable",
            Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, AlphaStable::proposal),
            Field.of(2, "height", FieldType.UINT64, AlphaStable::height),
            Field.of(3, "head", FieldType.HASH, AlphaStable::head),
            AlphaStable::new);
  }

  /**
   * The stored genesis of the new Delta chain matches the upgrade proposal, and refers to the new
   * Alpha chain, which is already running.
   */
  record DeltaGenesisVerified(Hash proposal, Hash delta) implements ChainSwapEvent {
    public static final Codec<DeltaGenesisVerified> CODEC =
        Codec.of(
            "delta genesis verified",
            Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, DeltaGenesisVerified::proposal),
            Field.of(2, "delta", FieldType.HASH, DeltaGenesisVerified::delta),
            DeltaGenesisVerified::new);
  }

  record DeltaStarted(Hash proposal, GenesisPairId target) implements ChainSwapEvent {
    public static final Codec<DeltaStarted> CODEC =
        Codec.of(
            "delta started",
            Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, DeltaStarted::proposal),
            Field.of(2, "target", GenesisPairId.CODEC, DeltaStarted::target),
            DeltaStarted::new);
  }

  /** The upgrade is complete: the new Delta chain has executed its first block. */
  record Completed(Hash proposal, long height, Hash block) implements ChainSwapEvent {
    public static final Codec<Completed> CODEC =
        Codec.of(
            "completed",
            Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, Completed::proposal),
            Field.of(2, "height", FieldType.UINT64, Completed::height),
            Field.of(3, "block", FieldType.HASH, Completed::block),
            Completed::new);
  }

  /**
   * The old Delta chain has committed the last block that the validators leaving in this upgrade
   * must sign. This validator now has no more duties on the old chains.
   */
  record SourceClosed(Hash proposal, long height, Hash block) implements ChainSwapEvent {
    public static final Codec<SourceClosed> CODEC =
        Codec.of(
            "source closed",
            Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, SourceClosed::proposal),
            Field.of(2, "height", FieldType.UINT64, SourceClosed::height),
            Field.of(3, "block", FieldType.HASH, SourceClosed::block),
            SourceClosed::new);
  }

  /** The upgrade cannot continue. When a retry succeeds, {@link Resumed} is recorded. */
  record Blocked(
      Hash proposal,
      GenesisPairId source,
      GenesisPairId target,
      long activationHeight,
      Obstacle obstacle)
      implements ChainSwapEvent {
    /**
     * The maximum encoded size of this event in bytes. Most of it is for the three text fields of
     * the {@link Obstacle}.
     */
    public static final int MAX_BYTES = 8 * Codec.SMALL_BYTES;

    public static final Codec<Blocked> CODEC =
        Codec.of(
            "blocked",
            MAX_BYTES,
            Field.of(1, "proposal", FieldType.HASH, Blocked::proposal),
            Field.of(2, "source", GenesisPairId.CODEC, Blocked::source),
            Field.of(3, "target", GenesisPairId.CODEC, Blocked::target),
            Field.of(4, "activation_height", FieldType.UINT64, Blocked::activationHeight),
            Field.of(5, "obstacle", Obstacle.CODEC, Blocked::obstacle),
            Blocked::new);
  }

  /**
   * The upgrade was blocked by {@code obstacle}, and a retry has now succeeded. The next event in
   * the journal records the step that succeeded.
   */
  record Resumed(Hash proposal, Obstacle obstacle, Occasion occasion) implements ChainSwapEvent {
    public static final Codec<Resumed> CODEC =
        Codec.of(
            "resumed",
            Blocked.MAX_BYTES,
            Field.of(1, "proposal", FieldType.HASH, Resumed::proposal),
            Field.of(2, "obstacle", Obstacle.CODEC, Resumed::obstacle),
            Field.of(3, "occasion", Occasion.TYPE, Resumed::occasion),
            Resumed::new);
  }

  /**
   * The chain can no longer approve this upgrade proposal, so the node has stopped preparing for
   * it.
   */
  record Dropped(Hash proposal) implements ChainSwapEvent {
    public static final Codec<Dropped> CODEC =
        Codec.of(
            "dropped",
            Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, Dropped::proposal),
            Dropped::new);
  }

  /**
   * An upgrade to mainnet has finished its work in this process. The home has the files of the
   * mainnet chains, and the mainnet build of adn must now be started to run them.
   */
  record HandedOver(Hash proposal, GenesisPairId target) implements ChainSwapEvent {
    public static final Codec<HandedOver> CODEC =
        Codec.of(
            "handed over",
            Codec.SMALL_BYTES,
            Field.of(1, "proposal", FieldType.HASH, HandedOver::proposal),
            Field.of(2, "target", GenesisPairId.CODEC, HandedOver::target),
            HandedOver::new);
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
