package org.alphadelta.node.root;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.health.HealthSnapshot.MissedUpgrade;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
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
  private record Proven(Trust trust, List<UpgradeCertificate> upgrades) {}

  /** An approved upgrade, with the committee before and after its activation block. */
  private record Approved(
      GenesisPairId source,
      Hash proposal,
      ProposalTerms terms,
      Committee voters,
      Committee remaining) {}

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
    boolean hasSplit = hasSplit(pair, kind);
    boolean awaitsClosing = !hasSplit && kind == ChainKind.DELTA;
    if (awaitsClosing && hasSplit(pair, ChainKind.ALPHA)) {
      return ChainStanding.CURRENT;
    }
    ChainStanding standing =
        hasBegunUpgradeOf(pair)
            ? ChainStanding.UPGRADING
            : findUpgradeOf(pair)
                .map(MissedUpgrade::standing)
                // After a start, Delta may show its split before Alpha has shown the upgrade.
                .orElse(hasSplit ? ChainStanding.LEFT : ChainStanding.CURRENT);
    // A certificate does not show whether Delta has closed. A node that moves on will soon see it.
    return awaitsClosing && standing == ChainStanding.UPGRADING ? ChainStanding.CURRENT : standing;
  }

  private boolean hasSplit(GenesisPairId pair, ChainKind kind) {
    return heads.apply(pair.chain(kind)).filter(head -> head.split().isPresent()).isPresent();
  }

  private boolean hasBegunUpgradeOf(GenesisPairId pair) {
    return begunTarget.filter(target -> target.isLaterThan(pair)).isPresent();
  }

  /**
   * Returns the upgrade that has replaced a running pair, unless the node has begun it. An archive
   * exists to serve replaced chains, so it has missed nothing.
   */
  Optional<MissedUpgrade> findMissedUpgrade(GenesisPairId pair) {
    return hasBegunUpgradeOf(pair) || setup.follow().isArchive()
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

  private static Optional<Approved> findApproved(GenesisPairId pair, ChainHead alpha) {
    return alpha
        .state()
        .governance()
        .approvedProposal()
        .map(
            one ->
                new Approved(
                    pair, one.id(), one.terms(), alpha.committeeBeforeSplit(), alpha.committee()));
  }

  private Optional<Approved> findCertified(Predicate<GenesisPairId> isSource) {
    return provenUpgrades().stream()
        .filter(one -> isSource.test(UpgradeCertificates.source(one)))
        .findFirst()
        .map(
            one ->
                new Approved(
                    UpgradeCertificates.source(one),
                    one.proposal(),
                    one.terms(),
                    one.committee(),
                    one.stayers()));
  }

  @SuppressWarnings("ReferenceEquality") // a Trust is immutable, and equals would read all of it
  private List<UpgradeCertificate> provenUpgrades() {
    Trust trust = setup.environment().trust().get();
    Proven known =
        proven
            .filter(last -> last.trust() == trust)
            .orElseGet(
                () -> new Proven(trust, trust.upgradesFromPinnedGeneration().certificates()));
    proven = Optional.of(known);
    return known.upgrades();
  }

  private MissedUpgrade describeOwnPart(Approved upgrade, Optional<ChainHead> alpha) {
    var policy = setup.environment().followPolicy(setup.follow(), current.get());
    Optional<PublicKey> voter = policy.findOwnKey(upgrade.source(), upgrade.voters());
    boolean hasStayed = policy.findOwnKey(upgrade.source(), upgrade.remaining()).isPresent();
    boolean hasDeclined =
        alpha
            .map(head -> head.state().governance())
            .flatMap(state -> voter.flatMap(key -> state.vote(upgrade.proposal(), key)))
            .filter(cast -> cast.ballot() != Ballot.YES)
            .isPresent();
    boolean isStuck =
        stalled.equals(Optional.of(upgrade.source()))
            && alpha.filter(head -> head.split().isEmpty()).isPresent();
    return new MissedUpgrade(
        upgrade.terms(),
        hasStayed,
        !hasStayed && voter.isPresent(),
        hasDeclined,
        setup.follow().follows(),
        setup.follow().runs().test(upgrade.terms().targetNetwork()),
        isStuck);
  }
}
