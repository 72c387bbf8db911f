package org.alphadelta.node.swap;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.ChainSwapEvent.Activated;
import org.alphadelta.journal.ChainSwapEvent.AlphaGenesisVerified;
import org.alphadelta.journal.ChainSwapEvent.AlphaStable;
import org.alphadelta.journal.ChainSwapEvent.AlphaStarted;
import org.alphadelta.journal.ChainSwapEvent.Blocked;
import org.alphadelta.journal.ChainSwapEvent.Completed;
import org.alphadelta.journal.ChainSwapEvent.DeltaGenesisVerified;
import org.alphadelta.journal.ChainSwapEvent.DeltaStarted;
import org.alphadelta.journal.ChainSwapEvent.Dropped;
import org.alphadelta.journal.ChainSwapEvent.HandedOver;
import org.alphadelta.journal.ChainSwapEvent.Preflighted;
import org.alphadelta.journal.ChainSwapEvent.Resumed;
import org.alphadelta.journal.ChainSwapEvent.SourceClosed;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;

/**
 * The immutable state of every upgrade that this validator has prepared or carried out. An upgrade
 * is activated when the chain approves it. A chain approves at most one upgrade, so the activated
 * upgrades form a sequence. Each upgrade moves through these {@link UpgradeStep}s:
 *
 * <pre>
 * (none)                 -> ANNOUNCED (the advance checks failed), PREFLIGHTED or ACTIVATED
 * ANNOUNCED              -> PREFLIGHTED, ACTIVATED or (none)
 * PREFLIGHTED            -> ACTIVATED or (none)
 * ACTIVATED              -> ALPHA_GENESIS_VERIFIED
 * ALPHA_GENESIS_VERIFIED -> ALPHA_STARTED, or HANDED_OVER (to mainnet, once the old chains end)
 * ALPHA_STARTED          -> ALPHA_STABLE
 * ALPHA_STABLE           -> DELTA_GENESIS_VERIFIED
 * DELTA_GENESIS_VERIFIED -> DELTA_STARTED
 * DELTA_STARTED          -> COMPLETED
 * </pre>
 *
 * <p>The event Dropped removes an upgrade that is not activated. The events Blocked and Resumed do
 * not change the step, and occur only before ALPHA_STARTED. The event SourceClosed marks the end of
 * this validator's work on the old chains. It occurs once, after activation, and does not change
 * the step either.
 */
public final class ChainSwapState {
  public static final ChainSwapState EMPTY =
      new ChainSwapState(new TreeMap<>(), List.of(), Optional.empty());

  private final SortedMap<Hash, Upgrade> upgrades;
  private final List<Hash> line;
  private final Optional<Hash> newest;

  private ChainSwapState(
      SortedMap<Hash, Upgrade> upgrades, List<Hash> line, Optional<Hash> newest) {
    this.upgrades = upgrades;
    this.line = line;
    this.newest = newest;
  }

  public Optional<Upgrade> findUpgrade(Hash proposal) {
    return Optional.ofNullable(upgrades.get(proposal));
  }

  /**
   * Returns the upgrade to show in the node's status. A blocked upgrade takes priority. Otherwise
   * it is the upgrade that made progress most recently.
   */
  public Optional<Upgrade> upgradeForStatus() {
    return knownUpgrades().stream()
        .filter(u -> u.obstacle().isPresent())
        .findFirst()
        .or(() -> newest.flatMap(this::findUpgrade))
        .or(() -> pendingUpgrades().findFirst())
        .or(() -> activatedUpgrades().reversed().stream().findFirst());
  }

  /**
   * Returns the upgrades that the chain has approved, in order of approval, followed by the
   * proposed upgrades that may still be approved.
   */
  public List<Upgrade> knownUpgrades() {
    return Stream.concat(activatedUpgrades().stream(), pendingUpgrades()).toList();
  }

  private Stream<Upgrade> pendingUpgrades() {
    return unactivatedUpgrades().stream().filter(u -> findActivatedFrom(u.source()).isEmpty());
  }

  /**
   * Returns the upgrades that were approved and that this validator has begun or finished, oldest
   * first.
   */
  public List<Upgrade> activatedUpgrades() {
    return line.stream().map(this::requireUpgrade).toList();
  }

  /**
   * Returns the oldest approved upgrade whose next step can be taken now, without waiting for a
   * block or a message.
   */
  public Optional<Upgrade> findUpgradeReadyForNextStep() {
    return activatedUpgrades().stream()
        .filter(
            u ->
                switch (u.step()) {
                  case ACTIVATED, ALPHA_STABLE, DELTA_GENESIS_VERIFIED -> true;
                  case ALPHA_GENESIS_VERIFIED -> !u.isMainnetHandover() || u.sourceClosed();
                  case ANNOUNCED,
                      PREFLIGHTED,
                      ALPHA_STARTED,
                      DELTA_STARTED,
                      COMPLETED,
                      HANDED_OVER ->
                      false;
                })
        .findFirst();
  }

  /**
   * Returns the latest upgrade whose new chains this node has started. An upgrade to mainnet never
   * counts, because a different build of adn runs those chains.
   */
  public Optional<Upgrade> findLatestStarted() {
    return activatedUpgrades().stream()
        .filter(u -> u.step().hasStartedTargetAlpha())
        .reduce((earlier, later) -> later);
  }

  /**
   * Returns the approved upgrade that moves this validator from the Alpha and Delta chains {@code
   * source} to new chains, if there is one. The upgrade may still be in progress.
   */
  public Optional<Upgrade> findActivatedFrom(GenesisPairId source) {
    return activatedUpgrades().stream().filter(u -> u.source().equals(source)).findFirst();
  }

  /**
   * Returns whether the journal already records the approved upgrade that {@code certificate}
   * proves. Only the proposal and the approving block are compared, because two valid certificates
   * for one upgrade can have different signers.
   */
  public boolean isActivatedBy(GenesisPairId source, UpgradeCertificate certificate) {
    return findActivatedFrom(source)
        .map(Upgrade::requireCertificate)
        .filter(
            known ->
                known.proposal().equals(certificate.proposal())
                    && known.activation().equals(certificate.activation()))
        .isPresent();
  }

  /**
   * Returns whether this node has finished its part of an upgrade to mainnet. If so, the mainnet
   * build of adn must run this node's home directory from now on.
   */
  public boolean isHandedOverToMainnet() {
    return activatedUpgrades().stream().anyMatch(u -> u.step() == UpgradeStep.HANDED_OVER);
  }

  /** Returns the upgrades that still have work left. */
  public List<Upgrade> unfinishedUpgrades() {
    return upgrades.values().stream().filter(Upgrade::isUnfinished).toList();
  }

  /**
   * Returns the proposed upgrades that are not approved yet, but for which this machine has already
   * run its advance checks (the preflight). Upgrades that failed the checks are included.
   */
  public List<Upgrade> unactivatedUpgrades() {
    return upgrades.values().stream().filter(u -> !u.step().isActivated()).toList();
  }

  /**
   * Decides which journal events a command produces, or refuses the command. Repeating a command
   * produces no further events. If the command unblocks a blocked upgrade, the events start with
   * {@link Resumed}. {@code occasion} says what triggered the retry.
   */
  public SwapDecision decide(SwapCommand command, Occasion occasion) {
    SwapRules rules = new SwapRules(this);
    return switch (rules.decide(command)) {
      case SwapDecision.Decided(List<ChainSwapEvent> events) ->
          new SwapDecision.Decided(rules.prependResumedIfUnblocked(events, occasion));
      case SwapDecision.Refused refused -> refused;
      case SwapDecision.Contradicted contradicted -> contradicted;
    };
  }

  public ChainSwapState withEvent(ChainSwapEvent event) {
    return switch (event) {
      case Preflighted e ->
          with(
              Upgrade.ofProposal(
                  e.proposal(),
                  e.source(),
                  e.target(),
                  e.activationHeight(),
                  UpgradeStep.PREFLIGHTED));
      case Activated e -> withActivation(e);
      case AlphaGenesisVerified e ->
          with(requireUpgrade(e.proposal()).withStep(UpgradeStep.ALPHA_GENESIS_VERIFIED));
      case AlphaStarted e -> with(requireUpgrade(e.proposal()).withStep(UpgradeStep.ALPHA_STARTED));
      case AlphaStable e -> with(requireUpgrade(e.proposal()).withStep(UpgradeStep.ALPHA_STABLE));
      case DeltaGenesisVerified e ->
          with(requireUpgrade(e.proposal()).withStep(UpgradeStep.DELTA_GENESIS_VERIFIED));
      case DeltaStarted e -> with(requireUpgrade(e.proposal()).withStep(UpgradeStep.DELTA_STARTED));
      case Completed e -> with(requireUpgrade(e.proposal()).withStep(UpgradeStep.COMPLETED));
      case SourceClosed e ->
          new ChainSwapState(
              copyAndPut(upgrades, requireUpgrade(e.proposal()).withSourceClosed()), line, newest);
      case Blocked e -> with(toBlockedUpgrade(e));
      case HandedOver e -> with(requireUpgrade(e.proposal()).withStep(UpgradeStep.HANDED_OVER));
      case Resumed e -> with(requireUpgrade(e.proposal()).withoutObstacle());
      case Dropped e -> without(e.proposal());
    };
  }

  private ChainSwapState withActivation(Activated e) {
    Upgrade upgrade =
        new Upgrade(
            e.proposal(),
            e.source(),
            UpgradeCertificates.successor(e.certificate().terms()),
            e.height(),
            UpgradeStep.ACTIVATED,
            Optional.empty(),
            Optional.of(e.certificate()),
            false);
    List<Hash> longer = new ArrayList<>(line);
    longer.add(e.proposal());
    return new ChainSwapState(
        copyAndPut(upgrades, upgrade), List.copyOf(longer), Optional.of(e.proposal()));
  }

  private Upgrade toBlockedUpgrade(Blocked e) {
    return findUpgrade(e.proposal())
        .orElseGet(
            () ->
                Upgrade.ofProposal(
                    e.proposal(),
                    e.source(),
                    e.target(),
                    e.activationHeight(),
                    UpgradeStep.ANNOUNCED))
        .withObstacle(e.obstacle());
  }

  private ChainSwapState with(Upgrade upgrade) {
    return new ChainSwapState(copyAndPut(upgrades, upgrade), line, Optional.of(upgrade.proposal()));
  }

  private ChainSwapState without(Hash proposal) {
    SortedMap<Hash, Upgrade> fewer = new TreeMap<>(upgrades);
    fewer.remove(proposal);
    return new ChainSwapState(
        Collections.unmodifiableSortedMap(fewer), line, newest.filter(fewer::containsKey));
  }

  private static SortedMap<Hash, Upgrade> copyAndPut(
      SortedMap<Hash, Upgrade> map, Upgrade upgrade) {
    SortedMap<Hash, Upgrade> copy = new TreeMap<>(map);
    copy.put(upgrade.proposal(), upgrade);
    return Collections.unmodifiableSortedMap(copy);
  }

  private Upgrade requireUpgrade(Hash proposal) {
    return findUpgrade(proposal)
        .orElseThrow(
            () ->
                new UnsafeState(
                    "the journal has a step for proposal "
                        + proposal
                        + ", but no event that starts its upgrade"));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ChainSwapState state
        && upgrades.equals(state.upgrades)
        && line.equals(state.line)
        && newest.equals(state.newest);
  }

  @Override
  public int hashCode() {
    return upgrades.hashCode();
  }

  @Override
  public String toString() {
    return upgrades.values() + " line " + line;
  }
}
