package org.alphadelta.node.swap;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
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
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.journal.inspect.verify.BlockClaim;
import org.alphadelta.journal.inspect.verify.RecordedGovernance;
import org.alphadelta.journal.inspect.verify.SemanticCheck;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/**
 * Checks the journal stream {@code succession}, which records the steps of this node's upgrades.
 * Steps must follow the order of {@link UpgradeStep}, and the new Delta chain may start only after
 * the new Alpha chain has enough blocks. Only one upgrade may start from any chain, and the stream
 * {@code ratifier} must record its approval. If the new chains inherit their accounts, or the
 * operator chose to follow, the certificate is enough, because the node may have skipped the
 * activation block.
 *
 * <p>Each upgrade certificate in the stream is verified, and is compared with the votes that the
 * journal recorded.
 */
public final class SuccessionCheck implements SemanticCheck {
  private final Map<Hash, RatifierEvent> decisions = new TreeMap<>();
  private final Map<Hash, UpgradeStep> steps = new TreeMap<>();
  private final Map<Hash, Activated> activations = new TreeMap<>();
  private final Set<Hash> sources = new TreeSet<>();
  private final Set<Hash> closed = new TreeSet<>();
  private final Map<Hash, Obstacle> blocked = new TreeMap<>();
  private final Set<GenesisPairId> accepted = new HashSet<>();
  private final RecordedGovernance governance = new RecordedGovernance(false);
  private final SignatureVerifier verifier;
  private final List<BlockClaim> blocks = new ArrayList<>();
  private Set<GenesisPairId> running = Set.of();

  public SuccessionCheck(SignatureVerifier verifier) {
    this.verifier = verifier;
  }

  @Override
  public void checkEvent(JournalRecord record, Canonical event, Consumer<String> wrong) {
    governance.onEvent(record, event);
    if (event instanceof GenesisEvent genesis) {
      accepted.add(genesis.pair());
    } else if (event instanceof RatifierEvent decision) {
      decisions.put(decision.proposal(), decision);
    } else if (event instanceof ChainSwapEvent step) {
      recordBlockClaim(record.id(), step);
      checkStepOrder(step, wrong);
      checkAndRecordEventContent(step, wrong);
    }
  }

  @Override
  public void checkAfterLastEvent(Findings findings) {
    for (Activated activated : activations.values()) {
      governance.compare(activated.certificate(), findings);
    }
  }

  /**
   * Returns the chain pairs that the file {@code chains/current} may name, according to the latest
   * upgrade. Between the upgrade's approval and its {@code AlphaStarted} event, both the old and
   * the new pair are valid, because the file is changed before that event is written.
   */
  @Override
  public boolean checksUpgradeSteps() {
    return true;
  }

  @Override
  public Set<GenesisPairId> possiblyRunningPairs() {
    return running;
  }

  @Override
  public Set<Hash> unclosedSourceChains() {
    return activations.values().stream()
        .filter(upgrade -> !closed.contains(upgrade.proposal()))
        .map(upgrade -> upgrade.source().alpha())
        .collect(Collectors.toSet());
  }

  @Override
  public List<BlockClaim> referencedBlocks() {
    return blocks;
  }

  @Override
  public List<UpgradeCertificate> certificates() {
    return activations.values().stream().map(Activated::certificate).toList();
  }

  private void recordBlockClaim(EventId at, ChainSwapEvent event) {
    Optional<Activated> before = Optional.ofNullable(activations.get(event.proposal()));
    Optional<Hash> source = before.map(a -> a.source().alpha());
    Optional<Hash> target = before.map(a -> a.certificate().terms().alphaExpectedHash());
    switch (event) {
      case Activated e ->
          blocks.add(
              new BlockClaim(at, e.source().alpha(), ChainKind.ALPHA, e.height(), e.block())
                  .asPossiblyNotStored());
      case AlphaStable e ->
          target.ifPresent(
              pair -> blocks.add(new BlockClaim(at, pair, ChainKind.ALPHA, e.height(), e.head())));
      case Completed e ->
          target.ifPresent(
              pair -> blocks.add(new BlockClaim(at, pair, ChainKind.DELTA, e.height(), e.block())));
      case SourceClosed e ->
          source
              .filter(pair -> e.height() > 0)
              .ifPresent(
                  pair ->
                      blocks.add(new BlockClaim(at, pair, ChainKind.DELTA, e.height(), e.block())));
      case Preflighted e -> {}
      case AlphaGenesisVerified e -> {}
      case AlphaStarted e -> {}
      case DeltaGenesisVerified e -> {}
      case DeltaStarted e -> {}
      case Blocked e -> {}
      case Resumed e -> {}
      case Dropped e -> {}
      case HandedOver e -> {}
    }
  }

  private void checkStepOrder(ChainSwapEvent event, Consumer<String> wrong) {
    Optional<UpgradeStep> before = Optional.ofNullable(steps.get(event.proposal()));
    Set<UpgradeStep> allowed = allowedStepsBefore(event);
    boolean first = before.isEmpty() && canBeFirstEvent(event);
    if (!first && before.filter(allowed::contains).isEmpty()) {
      wrong.accept(
          event.getClass().getSimpleName()
              + " of proposal "
              + event.proposal()
              + " is not allowed after "
              + before.map(UpgradeStep::label).orElse("nothing"));
    }
    steps.put(event.proposal(), stepAfter(event, before));
  }

  private static boolean canBeFirstEvent(ChainSwapEvent event) {
    return event instanceof Preflighted || event instanceof Activated || event instanceof Blocked;
  }

  /** Returns the steps that an upgrade may be in immediately before this event. */
  static Set<UpgradeStep> allowedStepsBefore(ChainSwapEvent event) {
    return switch (event) {
      case Preflighted e -> stepsUpTo(UpgradeStep.PREFLIGHTED);
      case Activated e -> stepsUpTo(UpgradeStep.PREFLIGHTED);
      case AlphaGenesisVerified e -> Set.of(UpgradeStep.ACTIVATED);
      case AlphaStarted e -> Set.of(UpgradeStep.ALPHA_GENESIS_VERIFIED);
      case AlphaStable e -> Set.of(UpgradeStep.ALPHA_STARTED);
      case DeltaGenesisVerified e -> Set.of(UpgradeStep.ALPHA_STABLE);
      case DeltaStarted e -> Set.of(UpgradeStep.DELTA_GENESIS_VERIFIED);
      case Completed e -> Set.of(UpgradeStep.DELTA_STARTED);
      case SourceClosed e -> EnumSet.range(UpgradeStep.ACTIVATED, UpgradeStep.COMPLETED);
      case Blocked e -> stepsUpTo(UpgradeStep.ALPHA_GENESIS_VERIFIED);
      case Resumed e -> stepsUpTo(UpgradeStep.ALPHA_GENESIS_VERIFIED);
      case Dropped e -> stepsUpTo(UpgradeStep.PREFLIGHTED);
      case HandedOver e -> Set.of(UpgradeStep.ALPHA_GENESIS_VERIFIED);
    };
  }

  private static Set<UpgradeStep> stepsUpTo(UpgradeStep last) {
    return EnumSet.range(UpgradeStep.ANNOUNCED, last);
  }

  private static UpgradeStep stepAfter(ChainSwapEvent event, Optional<UpgradeStep> before) {
    return switch (event) {
      case Preflighted e -> UpgradeStep.PREFLIGHTED;
      case Activated e -> UpgradeStep.ACTIVATED;
      case AlphaGenesisVerified e -> UpgradeStep.ALPHA_GENESIS_VERIFIED;
      case AlphaStarted e -> UpgradeStep.ALPHA_STARTED;
      case AlphaStable e -> UpgradeStep.ALPHA_STABLE;
      case DeltaGenesisVerified e -> UpgradeStep.DELTA_GENESIS_VERIFIED;
      case DeltaStarted e -> UpgradeStep.DELTA_STARTED;
      case Completed e -> UpgradeStep.COMPLETED;
      case SourceClosed e -> before.orElse(UpgradeStep.ACTIVATED);
      case Blocked e -> before.orElse(UpgradeStep.ANNOUNCED);
      case Resumed e -> before.orElse(UpgradeStep.ANNOUNCED);
      case Dropped e -> UpgradeStep.ANNOUNCED;
      case HandedOver e -> UpgradeStep.HANDED_OVER;
    };
  }

  private void checkAndRecordEventContent(ChainSwapEvent event, Consumer<String> wrong) {
    Optional<Activated> activation = Optional.ofNullable(activations.get(event.proposal()));
    switch (event) {
      case Activated e -> checkActivation(e, wrong);
      case AlphaGenesisVerified e ->
          activation.ifPresent(
              a ->
                  checkEqual(
                      "alpha genesis",
                      e.alpha(),
                      a.certificate().terms().alphaExpectedHash(),
                      wrong));
      case DeltaGenesisVerified e ->
          activation.ifPresent(
              a ->
                  checkEqual(
                      "delta genesis",
                      e.delta(),
                      a.certificate().terms().deltaExpectedHash(),
                      wrong));
      case AlphaStable e ->
          activation
              .map(a -> a.certificate().terms().deltaMinAlphaBlocks())
              .filter(least -> e.height() < least)
              .ifPresent(
                  least ->
                      wrong.accept(
                          "Alpha was recorded as stable at height "
                              + e.height()
                              + ", expected at least "
                              + least));
      case SourceClosed e -> {
        if (!closed.add(e.proposal())) {
          wrong.accept("the source chain is recorded as closed twice for proposal " + e.proposal());
        }
      }
      case HandedOver e -> {
        if (!closed.contains(e.proposal())) {
          wrong.accept("the handover came before the source's Delta chain had closed");
        }
      }
      case Preflighted e -> {}
      case AlphaStarted e -> running = Set.of(e.target());
      case DeltaStarted e -> {}
      case Completed e -> {}
      case Blocked e -> blocked.put(e.proposal(), e.obstacle());
      case Resumed e -> {
        if (!e.obstacle().equals(blocked.remove(e.proposal()))) {
          wrong.accept(
              "the upgrade resumed after an obstacle that was never recorded: "
                  + e.obstacle().sentence());
        }
      }
      case Dropped e -> {}
    }
  }

  private void checkActivation(Activated e, Consumer<String> wrong) {
    activations.put(e.proposal(), e);
    GenesisPairId successor = UpgradeCertificates.successor(e.certificate().terms());
    running = Set.of(e.source(), successor);
    checkCertificate(e, wrong);
    accepted.add(successor);
    if (!sources.add(e.source().alpha())) {
      wrong.accept("a second activation is recorded for " + e.source());
    }
    checkEqual("certificate of proposal", e.certificate().proposal(), e.proposal(), wrong);
    checkEqual("certified block", e.certificate().activation().hash(), e.block(), wrong);
    RatifierEvent decision = decisions.get(e.proposal());
    if (decision instanceof RatifierEvent.ProposalApproved approved) {
      checkEqual("approving block", approved.block(), e.block(), wrong);
    } else if (decision != null
        || !(e.chosen() || e.certificate().terms().alphaHeader().inheritsAccounts())) {
      wrong.accept(
          "proposal " + e.proposal() + " was activated, but the ratifier did not approve it");
    }
  }

  private void checkCertificate(Activated e, Consumer<String> wrong) {
    UpgradeCertificate certificate = e.certificate();
    SortedSet<PublicKey> keys = certificate.founders().keys(Role.GOVERNOR);
    if (keys.isEmpty()) {
      wrong.accept("the certificate's committee has no governors");
      return;
    }
    Pins governors = new Pins(e.source().network(), e.source().generation(), keys);
    if (!accepted.contains(e.source())) {
      wrong.accept(
          "the upgrade was activated on " + e.source() + ", which this journal never accepted");
    }
    if (UpgradeCertificates.verify(certificate, governors, Optional.of(e.source()), verifier)
        instanceof UpgradeVerdict.Refused(Rejection why)) {
      wrong.accept("the upgrade certificate is invalid: " + why.sentence());
    }
  }

  private static void checkEqual(String what, Hash is, Hash expected, Consumer<String> wrong) {
    if (!is.equals(expected)) {
      wrong.accept(what + ": found " + is + ", expected " + expected);
    }
  }
}
