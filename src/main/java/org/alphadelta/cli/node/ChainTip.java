package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;

/**
 * The newest certified height of a chain, and the watermark that follows from it for a key that has
 * lost its signing state.
 *
 * @param needsKey whether the other members of the next committee are too few for a quorum
 * @param advancesWithoutKey whether the chain has just made a block without the key
 */
record ChainTip(ChainId chain, long height, boolean needsKey, boolean advancesWithoutKey) {
  static final String ACCEPT = "--accept-double-signing";

  /** A given height that is further than this above the safe height is taken for a typing error. */
  static final long MAX_HEIGHTS_AHEAD = 100;

  static ChainTip of(
      ChainId chain, long height, Committee next, PublicKey key, boolean advancesWithoutKey) {
    return new ChainTip(chain, height, isNeeded(key, next), advancesWithoutKey);
  }

  static boolean isNeeded(PublicKey key, Committee committee) {
    return committee.contains(key) && !Quorum.agreement(committee.size() - 1, committee.size());
  }

  /**
   * Returns the last position that the key can have signed. That covers the height in progress, and
   * the next height too, because the lost node may have been the first to decide.
   */
  private Position safe() {
    return wholeHeight(height + 2);
  }

  private static Position wholeHeight(long height) {
    return new Position(height, Integer.MAX_VALUE, SigningStep.PRECOMMIT);
  }

  /** Returns whether a watermark rules out double signing and lets the chain continue. */
  boolean isSafe(Position watermark) {
    return advancesWithoutKey && !needsKey && watermark.compareTo(safe()) >= 0;
  }

  /**
   * Chooses the watermark, or checks the one that the operator has given.
   *
   * @param acceptsRisk whether the operator accepts a watermark that may allow double signing
   * @throws OperatorError with exit code 3 if the watermark is unsafe or could stall the chain
   */
  Position watermark(Optional<Position> given, boolean acceptsRisk) {
    boolean passes = isSafe(safe());
    Position chosen = given.orElse(passes ? safe() : new Position(height + 1, 0, SigningStep.NONE));
    if (!passes && (!acceptsRisk || chosen.compareTo(wholeHeight(height + 1)) >= 0)) {
      throw noSafePosition();
    }
    if (chosen.height() > safe().height() + MAX_HEIGHTS_AHEAD) {
      throw OperatorError.no(
          lenientFormat(
              "--height %s is far above %s, which is at height %s. The validator would not sign"
                  + " until then. Leave out --height to derive the watermark.",
              chosen.height(), chain, height));
    }
    if (!isSafe(chosen) && !acceptsRisk) {
      throw OperatorError.no(
          lenientFormat(
              "%s is at height %s, so the key may have signed up to height %s. Leave out --height"
                  + " to derive the watermark. A lower one needs %s.",
              chain, height, safe().height(), ACCEPT));
    }
    return chosen;
  }

  private OperatorError noSafePosition() {
    String cause =
        needsKey
            ? "the chain cannot pass that height without this key"
            : "the nodes showed no new block, so the chain may need this key to pass that height";
    String first =
        needsKey
            ? "If the newest copy of the home still exists, use it instead."
            : "First check that the nodes are current, that this machine's clock is right, and that"
                + " the other validators run. Then try again.";
    return new OperatorError(
        ExitCode.NO,
        List.of(
            lenientFormat(
                "No position is provably safe on %s: the key may have signed at height %s, and %s.",
                chain, height + 1, cause),
            lenientFormat(
                "A watermark at height %s or above can stop the chain for ever. A lower one can"
                    + " sign twice at that height. Nothing was changed.",
                height + 1),
            lenientFormat(
                "%s Otherwise add %s and leave out --height. The validator then continues after"
                    + " the last of its signatures that its peers show it.",
                first, ACCEPT)));
  }
}
