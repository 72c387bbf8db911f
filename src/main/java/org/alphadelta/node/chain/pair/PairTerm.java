package org.alphadelta.node.chain.pair;

import java.io.IOException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.protocol.consensus.signing.SafetyViolation;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.signer.MissedUpgrade;

/**
 * The work of one {@link Term} on a {@link ChainPair}: its engines, last signable heights and
 * reports. It runs inside that actor. Each chain that the term is granted goes through these
 * phases:
 *
 * <pre>
 * none        -> BEGUN        the chain is open; its engine can write marks
 * BEGUN       -> CATCHING_UP  a cluster's holder has the chain's head; Delta waits for Alpha
 * CATCHING_UP -> READY        the ledger has the shared blocks, and has shared its head
 * BEGUN       -> READY        any other term has the head, or the pair rests
 * </pre>
 *
 * <p>Only a ready chain signs, or reports to the term's actors. On an older head, the engine would
 * find its log ahead, and the governor would journal old votes again.
 */
final class PairTerm {
  /** With signing disabled, a node leaves its chains after this many polls without a block. */
  private static final int DISABLED_PATIENCE_POLLS = 15;

  private enum Phase {
    BEGUN,
    CATCHING_UP,
    READY
  }

  private final Term term;
  private final PairReports reports;
  private final PairChains chains;
  private final ChainViews views;
  private final Map<ChainKind, Phase> phases = new EnumMap<>(ChainKind.class);
  private final Set<ChainKind> granted = EnumSet.of(ChainKind.ALPHA);

  /** The chains whose engine has stopped at a harmless fault. */
  private final Set<ChainKind> halted = EnumSet.noneOf(ChainKind.class);

  private RaisedWatermarks watermarks = RaisedWatermarks.NONE;
  private boolean hasFailed;

  /** The number of polls since the last block. */
  private long quietPolls;

  PairTerm(Term term, PairReports reports, PairChains chains, ChainViews views) {
    this.term = term;
    this.reports = reports;
    this.chains = chains;
    this.views = views;
    try {
      watermarks = RaisedWatermarks.of(term.environment());
    } catch (RuntimeException failure) {
      fail(Stop.of("signing state", failure));
    }
  }

  Term term() {
    return term;
  }

  PairReports reports() {
    return reports;
  }

  RaisedWatermarks watermarks() {
    return watermarks;
  }

  /** Lets the term work on Delta too. Returns false if it already may. */
  boolean tryAttachToDelta() {
    return granted.add(ChainKind.DELTA);
  }

  boolean isAttachedTo(ChainKind kind) {
    return granted.contains(kind);
  }

  boolean isReady(ChainKind kind) {
    return !hasFailed && phases.get(kind) == Phase.READY;
  }

  /** Reports a failure, after which this term starts no further height. */
  void fail(Stop why) {
    hasFailed = true;
    term.failed().accept(why);
  }

  void onSafetyStop(Consensus.SafetyStop stop, PairRules rules) {
    if (rules.isReplacedAndDoneSigning()) {
      halted.add(stop.kind());
      PairMonitor.logIgnoredFault(rules.pair(), stop.reason());
    } else {
      PublicText why =
          stop.isOfStorage()
              ? PublicText.of("the consensus log or the signing state could not be read or written")
              : PublicText.of("consensus has refused to continue");
      fail(new Stop(ExitCode.SAFETY_STOP, why.withDetails(rules.pair() + ": " + stop.reason())));
    }
  }

  /** Takes each chain as far through its phases as it can go now. */
  void prepareChainsForSigning(PairState state) {
    quietPolls = 0;
    granted.forEach(
        kind -> chains.find(kind).ifPresent(chain -> prepareChainForSigning(kind, chain, state)));
  }

  private void prepareChainForSigning(ChainKind kind, OpenChain chain, PairState state) {
    if (state.isIdle()) {
      phases.put(kind, Phase.READY);
    } else if (phases.putIfAbsent(kind, Phase.BEGUN) == null) {
      chain.consensus().tell(new Consensus.Begin(() -> chains.opener().openEngine(chain, term)));
    }
    if (phases.get(kind) != Phase.BEGUN || views.get(kind).isEmpty()) {
      return;
    }
    if (term.tenure().isEmpty()) {
      onCaughtUp(kind);
    } else if (kind == ChainKind.ALPHA || isReady(ChainKind.ALPHA)) {
      phases.put(kind, Phase.CATCHING_UP);
      chain.ledger().tell(new ChainLedger.CatchUp(term.tenure().get().blocks()));
    }
  }

  /** Makes a chain ready. Its engine first compares the newest own vote with the signing state. */
  void onCaughtUp(ChainKind kind) {
    if (hasFailed) {
      return;
    }
    phases.put(kind, Phase.READY);
    OpenChain chain = chains.get(kind);
    views
        .get(kind)
        .orElseThrow()
        .signed()
        .forEach(vote -> chain.consensus().tell(new Consensus.OwnSeen(vote)));
    chain.mempool().tell(new Mempool.SignFor(term));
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
    for (ChainKind kind : granted) {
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
        chains.opener().writeLastSignableHeight(chains.get(kind), term, limit.get().height());
      }
      if (limit.isPresent() || rules.state().isIdle()) {
        chains.opener().consensusListener().tell(new Consensus.LastHeightStored(kind));
      }
    } catch (IOException | SafetyViolation failure) {
      fail(
          new Stop(
              ExitCode.SAFETY_STOP,
              PublicText.of("the signing state cannot be used")
                  .withDetails(rules.pair() + ": " + failure.getMessage())));
    } catch (RuntimeException failure) {
      fail(Stop.of("signing state", failure));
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
                    "this validator has rotated to key {}, which this node lacks. Copy its file into keys/ and restart. If you did not rotate, see docs/runbooks/stolen-key.md",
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
