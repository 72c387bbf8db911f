package org.alphadelta.node.chain.pair;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.protocol.consensus.signing.SafetyViolation;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.signer.MissedUpgrade;

/**
 * The validator's work on a {@link ChainPair}: it drives consensus, writes last signable heights,
 * and follows upgrades. It runs inside that actor.
 */
final class PairSigning {
  /** With signing disabled, a node leaves its chains after this many polls without a block. */
  private static final int DISABLED_PATIENCE_POLLS = 15;

  private final PairReports reports;
  private final PairChains chains;
  private final ChainViews views;

  /** The chains whose engine has stopped at a harmless fault. */
  private final Set<ChainKind> halted = EnumSet.noneOf(ChainKind.class);

  private final RaisedWatermarks watermarks;
  private final Consumer<Stop> failed;
  private boolean hasFailed;

  /** The number of polls since the last block. */
  private long quietPolls;

  PairSigning(
      PairChains chains,
      ChainViews views,
      PairReports reports,
      RaisedWatermarks watermarks,
      Consumer<Stop> failed) {
    this.chains = chains;
    this.views = views;
    this.reports = reports;
    this.watermarks = watermarks;
    this.failed = failed;
  }

  /** Reports a failure, after which no further height starts. */
  private void fail(Stop why) {
    hasFailed = true;
    failed.accept(why);
  }

  void onSafetyStop(Consensus.SafetyStop stop, PairRules rules) {
    if (rules.isReplacedAndDoneSigning()) {
      halted.add(stop.kind());
      PairMonitor.logIgnoredFault(rules.pair(), stop.reason());
    } else {
      PublicText why =
          stop.storageFailure().isPresent()
              ? PublicText.of("the consensus log or the signing state could not be read or written")
              : PublicText.of("consensus has refused to continue");
      fail(
          new Stop(
              ExitCode.SAFETY_STOP,
              why.withDetails(rules.pair() + ": " + stop.reason()),
              stop.storageFailure().map(Throwable.class::cast)));
    }
  }

  /** Notes that a chain has opened, or has a new block. */
  void onProgress() {
    quietPolls = 0;
  }

  /** Returns whether a chain has a head, and nothing has failed. */
  boolean isReady(ChainKind kind) {
    return !hasFailed && views.get(kind).isPresent();
  }

  /** Tells a ready chain's engine what follows from the heads. */
  void driveConsensus(ChainKind kind, PairRules rules, boolean mayVote) {
    OpenChain chain = chains.get(kind);
    PairLifecycle now = rules.lifecycle();
    if (kind == ChainKind.DELTA) {
      now.deltaEmptyBlockInterval()
          .map(Mempool.SetEmptyBlockInterval::new)
          .ifPresent(chain.mempool()::tell);
    }
    now.departedAndJoiningKeys(kind)
        .map(Consensus.Membership::new)
        .ifPresent(chain.consensus()::tell);
    if (mayVote) {
      rules.nextConsensusCommand(kind).ifPresent(chain.consensus()::tell);
    }
  }

  /**
   * Asks for the last signable heights that are due. {@link Consensus.LastHeightStored} confirms
   * each.
   */
  void requestLastSignableHeights(PairRules rules) {
    for (ChainKind kind : ChainKind.values()) {
      if (rules.state().isIdle() || halted.contains(kind)) {
        writeLastSignableHeightWithoutEngine(kind, rules);
      } else if (kind == ChainKind.ALPHA || isReady(kind)) {
        chains
            .find(kind)
            .ifPresent(
                chain ->
                    rules
                        .lastSignableHeightKnownInAdvance(kind)
                        .ifPresent(chain.consensus()::tell));
      }
    }
  }

  /**
   * A pair that has given up below Delta's split writes no mark there: the next start tries again.
   */
  private void writeLastSignableHeightWithoutEngine(ChainKind kind, PairRules rules) {
    Optional<Consensus.StopAfter> limit = rules.requiredLastSignableHeight(kind);
    try {
      if (limit.isPresent()) {
        chains.opener().writeLastSignableHeight(chains.get(kind), limit.get().height());
      }
      if (limit.isPresent() || rules.state().isIdle()) {
        chains.opener().consensusListener().tell(new Consensus.LastHeightStored(kind));
      }
    } catch (IOException | SafetyViolation failure) {
      fail(
          new Stop(
              ExitCode.SAFETY_STOP,
              PublicText.of("the signing state cannot be used")
                  .withDetails(rules.pair() + ": " + failure.getMessage()),
              Optional.of(failure)));
    }
  }

  /** Does the work that is due once a second, and returns the pair's next state. */
  PairState runPeriodicChecks(PairRules rules) {
    rules
        .lifecycle()
        .findMissingRotatedKey()
        .ifPresent(
            key ->
                LogCode.CHAIN_SIGNING_REFUSED.log(
                    "this validator has rotated to key {}, which this node lacks. Copy its file into keys/ and restart. If you did not rotate, see docs/runbooks/keys.md#the-key-is-stolen",
                    key.brief()));

    if (isReady(ChainKind.DELTA)) {
      rules
          .lastSignableHeightKnownInAdvance(ChainKind.DELTA)
          .ifPresent(chains.get(ChainKind.DELTA).consensus()::tell);
    }
    quietPolls++;
    PairState next = rules.state();
    Trust trust = chains.opener().environment().node().trust().get();
    for (UpgradeCertificate upgrade : trust.upgradesFromPinnedGeneration().certificates()) {
      if (UpgradeCertificates.source(upgrade).equals(rules.pair())) {
        next = followUpgradeIfPolicyRequires(upgrade, rules, next);
      }
    }
    return next;
  }

  /**
   * Carries out the policy's decisions about an upgrade of this pair, and returns the next state.
   */
  private PairState followUpgradeIfPolicyRequires(
      UpgradeCertificate upgrade, PairRules rules, PairState state) {
    FollowPolicy policy = rules.followPolicy();
    var source =
        new FollowPolicy.OpenSource(
            watermarks.findDisabledReason(rules.pair().chain(ChainKind.DELTA)),
            watermarks.findLastSignableHeight(rules.pair().chain(ChainKind.ALPHA)),
            rules.state().alphaLastSignableHeight().isPresent(),
            rules.hasSplit(ChainKind.ALPHA) && !rules.endsAtSplit(),
            quietPolls >= DISABLED_PATIENCE_POLLS);
    Optional<MissedUpgrade> missed =
        watermarks.signer().stream()
            .flatMap(signer -> signer.missedUpgrades().stream())
            .filter(
                one ->
                    one.certificate().activation().equals(upgrade.activation())
                        && policy.followsSigner(upgrade, source))
            .findFirst();
    boolean skipsClosingBlock =
        policy.skipsClosingBlock(upgrade, source)
            || (source.isStuck() && missed.filter(MissedUpgrade::isSourceClosed).isPresent());
    if (missed.isPresent() || policy.followsAfterRecovery(upgrade, source)) {
      reports.requestUpgradeWithoutYesVote(upgrade);
    }
    if (skipsClosingBlock && views.get(ChainKind.DELTA).isEmpty()) {
      reports.reportDeltaSkipped(); // it may never get its accounts
    }
    if (policy.followsByEarlierChoice(upgrade, source)) {
      reports.requestUpgradeWithoutYesVote(upgrade);
    }
    return skipsClosingBlock ? state.withClosedElsewhere() : state;
  }
}
