package org.alphadelta.node.chain.pair;

import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.chain.monitor.ChainLag;
import org.alphadelta.node.chain.monitor.ChainMonitor;
import org.alphadelta.node.chain.monitor.ChainSummary;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.FreshnessCheck;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.chain.monitor.MemberWatch;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * Tracks the consensus round, liveness and freshness of an Alpha chain and its Delta chain. It also
 * keeps the latest comparison of this machine's clock with the clocks of the committee, and reports
 * all this to the node.
 */
final class PairMonitor {
  /** Comparisons arrive every second while members are connected. An older one is void. */
  private static final long MAX_COMPARISON_AGE_MILLIS = 5_000;

  private final ChainEnvironment environment;
  private final PairWiring links;
  private final RaisedWatermarks watermarks;
  private final Map<ChainKind, ChainMonitor> monitors = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, FreshnessCheck> checks = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, ChainLag> lags = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, Liveness> liveness = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, Freshness.State> held = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, Integer> rounds = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, Long> votedHeights = new EnumMap<>(ChainKind.class);

  private final Map<ChainKind, ChainSummary> summaries = new EnumMap<>(ChainKind.class);
  private final MemberWatch members = new MemberWatch();
  private long clockAheadMillis;
  private long comparedMillis;

  PairMonitor(ChainEnvironment environment, PairWiring links, RaisedWatermarks watermarks) {
    this.watermarks = watermarks;
    this.links = links;
    this.environment = environment;
  }

  void onClockCompared(long aheadMillis) {
    clockAheadMillis = aheadMillis;
    comparedMillis = environment.monotonicClock().millis();
  }

  /** Returns how far this machine's clock is ahead of the members' clocks, or 0 if unknown. */
  private long clockAheadMillis() {
    return environment.monotonicClock().millis() - comparedMillis > MAX_COMPARISON_AGE_MILLIS
        ? 0
        : clockAheadMillis;
  }

  private int round(ChainKind kind) {
    return rounds.getOrDefault(kind, 0);
  }

  void reportStatus(ChainLedger.View view, PairRules rules, Committee awaited) {
    ChainHead head = view.head();
    ChainKind kind = head.kind();
    Activity activity = rules.activity(head, watermarks);
    publishStatusAndMemberChanges(
        new ChainPair.Advanced(
            rules.pair(),
            kind,
            view,
            round(kind),
            activity,
            votedHeights.getOrDefault(kind, 0L),
            watermarks.lastHeightWithheldFromVoting(head.chain()),
            watermarks.findDisabledReason(head.chain()),
            rules.state().isClosed() ? Liveness.IDLE : liveness.getOrDefault(kind, Liveness.IDLE),
            freshness(view, awaited, rules.hasEnded(kind)),
            clockAheadMillis(),
            lags.getOrDefault(kind, ChainLag.NONE)),
        environment.monotonicClock().millis());
  }

  /**
   * Sends a chain's position to the node and changed members to the peers, and logs the chain's
   * summary if it is due.
   */
  private void publishStatusAndMemberChanges(ChainPair.Advanced now, long nowMillis) {
    links.node().tell(now);
    ChainHead head = now.view().head();
    members
        .detectMemberChange(head)
        .ifPresent(changed -> links.peers().tell(new Peers.Follow(now.pair(), changed)));
    summaries
        .computeIfAbsent(now.kind(), kind -> new ChainSummary(nowMillis, head.height()))
        .summarizeIfDue(nowMillis, head.height(), now.round(), now.activity())
        .ifPresent(
            minute ->
                minute.log(
                    head.chain(),
                    now.activity()
                        .orStalledOrSyncing(now.liveness().stalled(), false)
                        .orNotSigning(
                            now.liveness().notSigning().stream().anyMatch(environment::holdsKey)),
                    head.committee().size()));
  }

  /**
   * Returns whether this node's copy of a chain is up to date now.
   *
   * @param awaited the committee that should produce the next block; empty if no block is expected
   * @param hasEnded whether this node has ended the chain at its split
   */
  private Freshness freshness(ChainLedger.View view, Committee awaited, boolean hasEnded) {
    ChainHead head = view.head();
    if (environment.isDisputedOrBelowCheckpoint(head)) {
      return unprovenFreshness(head);
    }
    if (head.hasEnded()) {
      return Freshness.of(Freshness.State.ENDED);
    }
    if (hasEnded) {
      return Freshness.of(Freshness.State.LEFT);
    }
    return awaited.isEmpty()
        ? Freshness.of(Freshness.State.CURRENT) // Delta waits for Alpha's first blocks
        : freshnessCheckFor(view)
            .evaluate(head.height(), environment.clock().millis() - head.timeMillis());
  }

  private Freshness unprovenFreshness(ChainHead head) {
    long ageMillis = head.height() == 0 ? 0 : environment.clock().millis() - head.timeMillis();
    Trust trust = environment.node().trust().get();
    Freshness.State state = held.getOrDefault(head.kind(), Freshness.State.BELOW_CHECKPOINT);
    return trust
        .findTrustedBlockFrom(head.chain(), head.nextHeight())
        .map(block -> new Freshness(state, ageMillis, block.height()))
        .orElse(new Freshness(Freshness.State.DISPUTED, ageMillis));
  }

  void onLagReport(ChainLedger.Reported now) {
    lags.put(now.kind(), now.lag());
  }

  /** The keys of chains that the node has left may have leaked, so their faults only stall them. */
  static void logIgnoredFault(GenesisPairId pair, String reason) {
    LogCode.CHAIN_OLD_FAULT.log(
        "ignoring a fault of {}, which an upgrade has replaced: {}", pair, reason);
  }

  void onSyncHeld(ChainLedger.SyncHeld now) {
    now.why().ifPresentOrElse(why -> held.put(now.kind(), why), () -> held.remove(now.kind()));
  }

  /** Notes the signers of a new block, ends a stall, and resets the round that is shown to 0. */
  void onChainAdvanced(ChainLedger.Advanced block) {
    rounds.put(block.kind(), 0);
    Optional.ofNullable(summaries.get(block.kind()))
        .ifPresent(summary -> summary.addTransactions(block.included().size()));
    recordSigners(block.view(), block.signers());
    monitorFor(block.view())
        .endStall(block.view().height(), environment.monotonicClock().millis())
        .ifPresent(now -> liveness.put(block.kind(), now));
  }

  private void recordSigners(ChainLedger.View view, Collection<PublicKey> members) {
    monitorFor(view).recordSigners(members, view.height(), environment.monotonicClock().millis());
  }

  /**
   * Updates a chain's round and liveness after the periodic poll of its consensus actor.
   *
   * @param answer the consensus actor's reply; empty if the poll timed out
   * @param awaited the committee that should produce the next block; empty if no block is expected
   */
  void onConsensusProgress(
      Optional<Consensus.Progress> answer, ChainLedger.View view, Committee awaited) {
    Consensus.Progress progress = answer.orElse(Consensus.Progress.UNKNOWN);
    ChainKind kind = view.head().chain().kind();
    rounds.put(kind, progress.round());
    answer.ifPresent(now -> votedHeights.put(kind, now.votedHeight()));
    freshnessCheckFor(view).recordHeight(view.height());
    recordSigners(view, progress.voters());
    Set<PublicKey> heard = new LinkedHashSet<>(progress.heard());
    environment.findOwnKeyIn(awaited).ifPresent(heard::add);
    Liveness now =
        monitorFor(view)
            .recordSampleAndAssessLiveness(
                new ChainMonitor.Sample(
                    environment.monotonicClock().millis(),
                    view.height(),
                    awaited,
                    Math.max(0, progress.round()),
                    heard,
                    progress.unvoted(),
                    progress.votedHeight()));
    liveness.put(kind, now);
  }

  private ChainMonitor monitorFor(ChainLedger.View view) {
    ChainHead head = view.head();
    Timeouts timeouts = environment.settings().timeouts(head.kind(), head.parameters());
    ChainMonitor monitor =
        monitors.computeIfAbsent(head.kind(), kind -> new ChainMonitor(timeouts));
    monitor.setTimeouts(timeouts); // a vote may have changed the block interval
    return monitor;
  }

  private FreshnessCheck freshnessCheckFor(ChainLedger.View view) {
    return checks.computeIfAbsent(
        view.head().kind(),
        kind -> new FreshnessCheck(monitorFor(view)::stallThresholdMillis, view.height()));
  }
}
