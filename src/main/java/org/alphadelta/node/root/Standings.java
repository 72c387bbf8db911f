package org.alphadelta.node.root;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.health.HealthSnapshot.MissedUpgrade;
import org.alphadelta.protocol.genesis.ApprovedUpgrade;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.genesis.ChainStanding.Position;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * Decides the {@link ChainStanding} of the running chains. Any thread may ask, and none waits. Each
 * answer is derived from the newest heads, so it never lags behind a view. Only the root actor
 * calls the setters.
 */
public final class Standings {
  private final NodeSetup setup;
  private final Supplier<Optional<GenesisPairId>> current;
  private final Function<ChainId, Optional<ChainHead>> heads;

  private volatile Optional<GenesisPairId> begunTarget = Optional.empty();
  private volatile Optional<GenesisPairId> stalled = Optional.empty();
  private volatile Optional<Proven> proven = Optional.empty();

  /** The upgrades that a {@link Trust} proves. Listing them is too slow for every request. */
  private record Proven(Trust trust, List<ApprovedUpgrade> upgrades) {}

  Standings(
      NodeSetup setup,
      Supplier<Optional<GenesisPairId>> current,
      Function<ChainId, Optional<ChainHead>> heads) {
    this.setup = setup;
    this.current = current;
    this.heads = heads;
  }

  /** Sets the target of the activated upgrade that this node carries out, if any. */
  void setBegunTarget(Optional<GenesisPairId> target) {
    begunTarget = target;
  }

  /** Sets the newest pair that has a stalled chain, if any. */
  void setStalled(Optional<GenesisPairId> pair) {
    stalled = pair;
  }

  /** Returns the standing of the running Alpha or Delta; {@code CURRENT} while none runs. */
  public ChainStanding of(ChainKind kind) {
    return current.get().map(pair -> of(pair, kind)).orElse(ChainStanding.CURRENT);
  }

  private ChainStanding of(GenesisPairId pair, ChainKind kind) {
    // The positions come first, so that the upgrade is read from a head that is no older.
    Position alpha = findPosition(pair.chain(ChainKind.ALPHA));
    Position delta = findPosition(pair.chain(ChainKind.DELTA));
    return ChainStanding.of(
        kind,
        one -> one == ChainKind.ALPHA ? alpha : delta,
        hasBegunUpgradeOf(pair)
            ? ChainStanding.UPGRADING
            : findUpgradeOf(pair).map(MissedUpgrade::standing).orElse(ChainStanding.CURRENT));
  }

  private Position findPosition(ChainId chain) {
    return heads
        .apply(chain)
        .map(head -> Position.of(head.height(), head.split()))
        .orElse(Position.BEFORE_SPLIT);
  }

  private boolean hasBegunUpgradeOf(GenesisPairId pair) {
    return begunTarget.filter(target -> target.isLaterThan(pair)).isPresent();
  }

  /**
   * Returns the upgrade that has replaced a running pair, unless the node has begun it. An archive
   * exists to serve replaced chains, so it has missed nothing. Until Alpha is open, the node does
   * not know its own vote.
   */
  Optional<MissedUpgrade> findMissedUpgrade(GenesisPairId pair) {
    return hasBegunUpgradeOf(pair)
            || setup.follow().isArchive()
            || heads.apply(pair.chain(ChainKind.ALPHA)).isEmpty()
        ? Optional.empty()
        : findUpgradeOf(pair);
  }

  /** Returns the upgrade that has replaced the chains for which a new node searches. */
  Optional<MissedUpgrade> findMissedUpgrade(Predicate<GenesisPairId> isSought) {
    return setup.follow().isArchive()
        ? Optional.empty()
        : findCertified(isSought).map(one -> describeOwnPart(one, Optional.empty()));
  }

  /** A node that cannot get the activation block knows the upgrade only from a certificate. */
  private Optional<MissedUpgrade> findUpgradeOf(GenesisPairId pair) {
    Optional<ChainHead> alpha = heads.apply(pair.chain(ChainKind.ALPHA));
    return alpha
        .flatMap(head -> findApproved(pair, head))
        .or(() -> findCertified(source -> source.alpha().equals(pair.alpha())))
        .map(one -> describeOwnPart(one, alpha));
  }

  private static Optional<ApprovedUpgrade> findApproved(GenesisPairId pair, ChainHead alpha) {
    return alpha
        .state()
        .governance()
        .approvedProposal()
        .map(
            one ->
                new ApprovedUpgrade(
                    pair, one.id(), one.terms(), alpha.committeeBeforeSplit(), alpha.committee()));
  }

  private Optional<ApprovedUpgrade> findCertified(Predicate<GenesisPairId> isSource) {
    return provenUpgrades().stream().filter(one -> isSource.test(one.source())).findFirst();
  }

  @SuppressWarnings("ReferenceEquality") // a Trust is immutable, and equals would read all of it
  private List<ApprovedUpgrade> provenUpgrades() {
    Trust trust = setup.environment().trust().get();
    Proven known =
        proven
            .filter(last -> last.trust() == trust)
            .orElseGet(
                () ->
                    new Proven(
                        trust,
                        trust.upgradesFromPinnedGeneration().certificates().stream()
                            .map(ApprovedUpgrade::of)
                            .toList()));
    proven = Optional.of(known);
    return known.upgrades();
  }

  private MissedUpgrade describeOwnPart(ApprovedUpgrade upgrade, Optional<ChainHead> alpha) {
    return MissedUpgrade.of(
        upgrade,
        alpha.map(head -> head.state().governance()).orElse(GovernanceState.EMPTY),
        setup.environment().followPolicy(setup.follow(), current.get()),
        stalled.equals(Optional.of(upgrade.source()))
            && alpha.filter(head -> head.split().isEmpty()).isPresent());
  }
}
