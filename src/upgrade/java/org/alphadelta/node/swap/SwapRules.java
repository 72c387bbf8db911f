package org.alphadelta.node.swap;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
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
import org.alphadelta.journal.Obstacle;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;

/** Decides which events a command produces. {@link ChainSwapState} lists the legal transitions. */
record SwapRules(ChainSwapState state) {
  SwapDecision decide(SwapCommand command) {
    return switch (command) {
      case SwapCommand.Prepare c -> decidePreflight(c);
      case SwapCommand.KeepSupported c -> decideDropsOfUnsupported(c);
      case SwapCommand.Activate c -> decideActivation(c);
      case SwapCommand.CheckGenesis c -> onGenesisChecked(c);
      case SwapCommand.Place c -> onTargetFilesWritten(c);
      case SwapCommand.Advance c -> onChainAdvanced(c);
      case SwapCommand.VerifyDelta c ->
          findUpgradeAtStep(c.proposal(), UpgradeStep.ALPHA_STABLE)
              .map(u -> SwapDecision.of(new DeltaGenesisVerified(c.proposal(), c.delta())))
              .orElseGet(SwapDecision::nothing);
      case SwapCommand.StartDelta c ->
          findUpgradeAtStep(c.proposal(), UpgradeStep.DELTA_GENESIS_VERIFIED)
              .map(u -> SwapDecision.of(new DeltaStarted(c.proposal(), u.target())))
              .orElseGet(SwapDecision::nothing);
      case SwapCommand.CloseSource c ->
          state
              .findActivatedFrom(c.source())
              .filter(u -> !u.sourceClosed())
              .map(u -> SwapDecision.of(new SourceClosed(u.proposal(), c.height(), c.block())))
              .orElseGet(SwapDecision::nothing);
    };
  }

  private SwapDecision decidePreflight(SwapCommand.Prepare c) {
    if (state.findActivatedFrom(c.source()).isPresent()) {
      return SwapDecision.nothing();
    }
    GenesisPairId target = UpgradeCertificates.successor(c.terms());
    long height = c.terms().activationHeight();
    Optional<Upgrade> before = state.findUpgrade(c.proposal());
    return switch (c.check()) {
      case RebuiltPair.Ready ready ->
          before.filter(u -> u.obstacle().isEmpty()).isPresent()
              ? SwapDecision.nothing()
              : SwapDecision.of(new Preflighted(c.proposal(), c.source(), target, height));
      case RebuiltPair.Obstructed obstructed ->
          before.flatMap(Upgrade::obstacle).filter(obstructed.obstacle()::equals).isPresent()
              ? SwapDecision.nothing()
              : SwapDecision.of(
                  new Blocked(c.proposal(), c.source(), target, height, obstructed.obstacle()));
    };
  }

  private SwapDecision decideDropsOfUnsupported(SwapCommand.KeepSupported c) {
    return new SwapDecision.Decided(
        state.unactivatedUpgrades().stream()
            .filter(u -> u.source().equals(c.source()) && !c.proposals().contains(u.proposal()))
            .<ChainSwapEvent>map(u -> new Dropped(u.proposal()))
            .toList());
  }

  /**
   * Returns {@code events}, preceded by a {@link Resumed} event if the upgrade was blocked and the
   * first event shows that the blocked step has now succeeded.
   */
  List<ChainSwapEvent> prependResumedIfUnblocked(List<ChainSwapEvent> events, Occasion occasion) {
    Optional<ChainSwapEvent> resumed =
        events.stream()
            .findFirst()
            .filter(SwapRules::clearsObstacle)
            .flatMap(first -> state.findUpgrade(first.proposal()))
            .flatMap(u -> u.obstacle().map(o -> new Resumed(u.proposal(), o, occasion)));
    return Stream.concat(resumed.stream(), events.stream()).toList();
  }

  private static boolean clearsObstacle(ChainSwapEvent event) {
    return switch (event) {
      case Preflighted e -> true;
      case AlphaGenesisVerified e -> true;
      case AlphaStarted e -> true;
      case HandedOver e -> true;
      case Activated e -> false;
      case AlphaStable e -> false;
      case DeltaGenesisVerified e -> false;
      case DeltaStarted e -> false;
      case Completed e -> false;
      case SourceClosed e -> false;
      case Blocked e -> false;
      case Resumed e -> false;
      case Dropped e -> false;
    };
  }

  private SwapDecision decideActivation(SwapCommand.Activate c) {
    UpgradeCertificate certificate = c.certificate();
    if (c.verdict() instanceof UpgradeVerdict.Refused(Rejection why)) {
      return new SwapDecision.Refused(why);
    }
    Optional<UpgradeCertificate> before =
        state.findActivatedFrom(c.source()).map(Upgrade::requireCertificate);
    if (before.isPresent()) {
      return UpgradeCertificates.contradict(before.get(), certificate)
          ? new SwapDecision.Contradicted(before.get(), certificate)
          : SwapDecision.nothing();
    }
    boolean ownYes =
        certificate.yesVotes().stream()
            .anyMatch(v -> c.self().filter(v.transaction().sender()::equals).isPresent());
    if (!ownYes && !c.chosen()) {
      return SwapDecision.noOwnYes(
          c.self().map(PublicKey::brief).orElse("a node without a validator key"),
          certificate.proposal());
    }
    return SwapDecision.of(
        new Activated(
            certificate.proposal(),
            c.source(),
            certificate.activation().height(),
            certificate.activation().hash(),
            certificate,
            c.chosen()));
  }

  private SwapDecision onGenesisChecked(SwapCommand.CheckGenesis c) {
    return findUpgradeAtStep(c.proposal(), UpgradeStep.ACTIVATED)
        .map(
            u ->
                switch (c.check()) {
                  case RebuiltPair.Ready ready ->
                      SwapDecision.of(
                          new AlphaGenesisVerified(c.proposal(), ready.pair().alpha().hash()));
                  case RebuiltPair.Obstructed obstructed ->
                      blockedEventIfObstacleIsNew(u, obstructed.obstacle());
                })
        .orElseGet(SwapDecision::nothing);
  }

  private SwapDecision onTargetFilesWritten(SwapCommand.Place c) {
    Optional<Upgrade> upgrade = findUpgradeAtStep(c.proposal(), UpgradeStep.ALPHA_GENESIS_VERIFIED);
    if (upgrade.isEmpty()) {
      return SwapDecision.nothing();
    }
    Upgrade u = upgrade.get();
    if (c.obstacle().isPresent()) {
      return blockedEventIfObstacleIsNew(u, c.obstacle().get());
    }
    if (!u.isMainnetHandover()) {
      return SwapDecision.of(new AlphaStarted(u.proposal(), u.target()));
    }
    return u.sourceClosed()
        ? SwapDecision.of(new HandedOver(u.proposal(), u.target()))
        : SwapDecision.nothing();
  }

  private SwapDecision onChainAdvanced(SwapCommand.Advance c) {
    Optional<Upgrade> upgrade =
        state.activatedUpgrades().stream().filter(u -> u.target().equals(c.pair())).findFirst();
    if (upgrade.isEmpty()) {
      return SwapDecision.nothing();
    }
    Upgrade u = upgrade.get();
    boolean stable =
        u.step() == UpgradeStep.ALPHA_STARTED
            && c.kind() == ChainKind.ALPHA
            && c.height() >= u.terms().deltaMinAlphaBlocks();
    boolean complete =
        u.step() == UpgradeStep.DELTA_STARTED && c.kind() == ChainKind.DELTA && c.height() >= 1;
    if (stable) {
      return SwapDecision.of(new AlphaStable(u.proposal(), c.height(), c.head()));
    }
    return complete
        ? SwapDecision.of(new Completed(u.proposal(), c.height(), c.head()))
        : SwapDecision.nothing();
  }

  /**
   * Returns the event that marks an upgrade as blocked by {@code obstacle}. Returns no event if the
   * upgrade is already blocked by the same obstacle.
   */
  private static SwapDecision blockedEventIfObstacleIsNew(Upgrade u, Obstacle obstacle) {
    return u.obstacle().filter(obstacle::equals).isPresent()
        ? SwapDecision.nothing()
        : SwapDecision.of(
            new Blocked(u.proposal(), u.source(), u.target(), u.activationHeight(), obstacle));
  }

  private Optional<Upgrade> findUpgradeAtStep(Hash proposal, UpgradeStep step) {
    return state.findUpgrade(proposal).filter(u -> u.step() == step);
  }
}
