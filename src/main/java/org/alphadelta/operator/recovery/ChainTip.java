package org.alphadelta.operator.recovery;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;

/**
 * The newest certified height of a chain, and the watermark that follows from it for a key that has
 * lost its signing state.
 *
 * @param needsKey whether the other members of the next committee are too few for a quorum
 * @param advancesWithoutKey whether the chain has just made a block without the key
 * @param lastChange the validator change or split that named the next committee
 */
public record ChainTip(
    ChainId chain,
    long height,
    boolean needsKey,
    boolean advancesWithoutKey,
    Optional<CommitteeChange> lastChange) {
  public static final String ACCEPT = "--accept-double-signing";

  static boolean isNeededForQuorum(PublicKey key, Committee committee) {
    return committee.contains(key)
        && !Quorum.isConsensusQuorum(committee.size() - 1, committee.size());
  }

  /** Returns whether a watermark can rule out double signing and still let the chain continue. */
  boolean hasSafeWatermark() {
    return advancesWithoutKey && !needsKey;
  }

  /**
   * Chooses the watermark. A safe one covers the height in progress, and the next height too,
   * because the lost node may have been the first to decide. A chain that waits for this key would
   * never get past that, so it gets the start of the height in progress.
   *
   * @throws OperatorError with exit code 3 if no position is safe and the risk is not accepted
   */
  Position chooseWatermark(boolean acceptsRisk) {
    if (hasSafeWatermark()) {
      return new Position(height + 2, Integer.MAX_VALUE, SigningStep.PRECOMMIT);
    }
    if (!acceptsRisk) {
      throw noSafePositionError();
    }
    return new Position(height + 1, 0, SigningStep.NONE);
  }

  /**
   * Returns whether the chain can get past a watermark, which it cannot if it waits for the key.
   */
  boolean canChainAdvancePast(Position watermark) {
    return hasSafeWatermark()
        || watermark.compareTo(new Position(height + 1, Integer.MAX_VALUE, SigningStep.NONE)) < 0;
  }

  private OperatorError noSafePositionError() {
    String cause =
        needsKey
            ? "the chain cannot pass that height without this key"
            : "the nodes showed no new block, so the chain may need this key to pass that height";
    String first =
        needsKey
            ? "If the newest signing state still exists, use it instead."
            : "First check that the nodes are current, that this machine's clock is right, that no block is"
                + " from the future (docs/runbooks/resources.md#blocks-from-the-future), and that the other validators run. Then try again.";
    return new OperatorError(
        ExitCode.NO,
        List.of(
            lenientFormat(
                "No position is provably safe on %s: the key may have signed at height %s, and %s. Nothing was changed.",
                chain, height + 1, cause),
            lenientFormat(
                "%s Otherwise add %s. The validator then continues after the last of its signatures that its peers show it.",
                first, ACCEPT)));
  }
}
