package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.ChainSwapEvent.Activated;
import org.alphadelta.journal.ChainSwapEvent.AlphaGenesisVerified;
import org.alphadelta.journal.ChainSwapEvent.AlphaStable;
import org.alphadelta.journal.ChainSwapEvent.AlphaStarted;
import org.alphadelta.journal.ChainSwapEvent.Blocked;
import org.alphadelta.journal.ChainSwapEvent.Completed;
import org.alphadelta.journal.ChainSwapEvent.DeltaGenesisVerified;
import org.alphadelta.journal.ChainSwapEvent.DeltaStarted;
import org.alphadelta.journal.ChainSwapEvent.HandedOver;
import org.alphadelta.journal.ChainSwapEvent.Preflighted;
import org.alphadelta.journal.ChainSwapEvent.Resumed;
import org.alphadelta.journal.ChainSwapEvent.SourceClosed;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.genesis.TrustStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ChainSwapStateTest {
  private static final SwapWorld WORLD = new SwapWorld();
  private static final SwapWorld MAINNET = new SwapWorld(NetworkId.MAINNET, List.of(1, 2, 3, 5));
  private static final Hash HEAD = SwapWorld.hash("a head");
  private static final Obstacle OBSTACLE =
      Obstacles.ofGenesisMismatch(ChainKind.ALPHA, "state_root", "aa", "bb");

  /**
   * A starting step, a command, and the expected event. An empty event means that nothing happens.
   */
  record Row(String from, String asked, Optional<Class<? extends ChainSwapEvent>> event) {
    @Override
    public String toString() {
      return from + " + " + asked + " -> " + event.map(Class::getSimpleName).orElse("nothing");
    }
  }

  /** Every step from which an upgrade can continue, plus the state before the first step. */
  private static final List<String> PLACES =
      Stream.concat(
              Stream.of("nothing"),
              Stream.of(UpgradeStep.values())
                  .filter(step -> step != UpgradeStep.HANDED_OVER)
                  .map(UpgradeStep::label))
          .toList();

  private static final List<String> QUESTIONS =
      List.of(
          "prepare",
          "prepare obstructed",
          "activate",
          "check",
          "check obstructed",
          "place",
          "place obstructed",
          "alpha advanced enough",
          "alpha advanced too little",
          "delta advanced",
          "old alpha advanced",
          "verify delta",
          "start delta",
          "close source");

  static Stream<Row> table() {
    List<Row> rows = new ArrayList<>();
    for (String from : PLACES) {
      for (String asked : QUESTIONS) {
        rows.add(new Row(from, asked, expected(from, asked)));
      }
    }
    return rows.stream();
  }

  /** The legal transitions, restated independently of the production code. */
  private static Optional<Class<? extends ChainSwapEvent>> expected(String from, String asked) {
    return switch (from + " + " + asked) {
      case "nothing + prepare", "announced + prepare" -> Optional.of(Preflighted.class);
      case "nothing + prepare obstructed", "preflighted + prepare obstructed" ->
          Optional.of(Blocked.class);
      case "nothing + activate", "announced + activate", "preflighted + activate" ->
          Optional.of(Activated.class);
      case "activated + check" -> Optional.of(AlphaGenesisVerified.class);
      case "activated + check obstructed", "alpha-genesis-verified + place obstructed" ->
          Optional.of(Blocked.class);
      case "alpha-genesis-verified + place" -> Optional.of(AlphaStarted.class);
      case "alpha-started + alpha advanced enough" -> Optional.of(AlphaStable.class);
      case "alpha-stable + verify delta" -> Optional.of(DeltaGenesisVerified.class);
      case "delta-genesis-verified + start delta" -> Optional.of(DeltaStarted.class);
      case "delta-started + delta advanced" -> Optional.of(Completed.class);
      default ->
          asked.equals("close source") && PLACES.indexOf(from) >= PLACES.indexOf("activated")
              ? Optional.of(SourceClosed.class)
              : Optional.empty();
    };
  }

  @ParameterizedTest
  @MethodSource("table")
  void onlyLegalTransitionsHappen(Row row) {
    ChainSwapState state = at(WORLD, row.from());

    SwapDecision decision = new SwapRules(state).decide(question(WORLD, row.asked()));

    assertThat(decision).isInstanceOf(SwapDecision.Decided.class);
    List<ChainSwapEvent> events = ((SwapDecision.Decided) decision).events();
    assertThat(events.stream().<Class<?>>map(ChainSwapEvent::getClass).toList())
        .isEqualTo(row.event().stream().toList());
  }

  @ParameterizedTest
  @MethodSource("table")
  void aRepeatedCommandProducesNoEvent(Row row) {
    ChainSwapState state = at(WORLD, row.from());
    SwapCommand question = question(WORLD, row.asked());
    for (ChainSwapEvent event :
        ((SwapDecision.Decided) new SwapRules(state).decide(question)).events()) {
      state = state.withEvent(event);
    }

    assertThat(new SwapRules(state).decide(question)).isEqualTo(SwapDecision.nothing());
  }

  @Test
  void theRuleOfTheInspectorAgreesWithTheTable() {
    for (ChainSwapEvent event : events(WORLD, SwapWorld.MIN_ALPHA_BLOCKS)) {
      for (UpgradeStep step : SuccessionCheck.allowedStepsBefore(event)) {
        assertThat(PLACES).contains(step.label());
      }
    }
  }

  @Test
  void anObstacleIsLiftedByTheStepThatSucceeds() {
    ChainSwapState state = at(WORLD, "activated");
    state = decided(state, question(WORLD, "check obstructed"));
    assertThat(state.upgradeForStatus().orElseThrow().label()).isEqualTo("blocked");
    assertThat(state.findUpgradeReadyForNextStep()).isPresent();

    state = decided(state, question(WORLD, "check"));

    assertThat(state.upgradeForStatus().orElseThrow().obstacle()).isEmpty();
    assertThat(state.upgradeForStatus().orElseThrow().step())
        .isEqualTo(UpgradeStep.ALPHA_GENESIS_VERIFIED);
  }

  @Test
  void resumedRecordsTheObstacleAndTheTrigger() {
    ChainSwapState state = decided(at(WORLD, "activated"), question(WORLD, "check obstructed"));

    SwapDecision decision = state.decide(question(WORLD, "check"), Occasion.PARAMETERS);

    assertThat(((SwapDecision.Decided) decision).events())
        .containsExactly(
            new Resumed(WORLD.proposal.id(), OBSTACLE, Occasion.PARAMETERS),
            new AlphaGenesisVerified(WORLD.proposal.id(), WORLD.targetId().alpha()));
    assertThat(at(WORLD, "activated").decide(question(WORLD, "check"), Occasion.TIME))
        .as("nothing was overcome")
        .isEqualTo(new SwapRules(at(WORLD, "activated")).decide(question(WORLD, "check")));
  }

  @Test
  void anUnapprovedUpgradeIsDroppedWithItsObstacle() {
    ChainSwapState blocked = at(WORLD, "announced");
    SwapCommand none = new SwapCommand.KeepSupported(WORLD.sourceId(), List.of());

    assertThat(
            new SwapRules(blocked)
                .decide(
                    new SwapCommand.KeepSupported(WORLD.sourceId(), List.of(WORLD.proposal.id()))))
        .isEqualTo(SwapDecision.nothing());
    assertThat(
            new SwapRules(blocked)
                .decide(new SwapCommand.KeepSupported(WORLD.targetId(), List.of())))
        .isEqualTo(SwapDecision.nothing());
    assertThat(decided(blocked, none)).isEqualTo(ChainSwapState.EMPTY);
    assertThat(new SwapRules(at(WORLD, "activated")).decide(none))
        .isEqualTo(SwapDecision.nothing());
  }

  @Test
  void aLapsedUpgradeIsDroppedEvenAfterAnotherWasActivated() {
    Hash lapsed = SwapWorld.hash("lapsed");
    ChainSwapState state =
        at(WORLD, "activated")
            .withEvent(new Preflighted(lapsed, WORLD.sourceId(), WORLD.targetId(), 40));

    assertThat(
            new SwapRules(state)
                .decide(
                    new SwapCommand.KeepSupported(WORLD.sourceId(), List.of(WORLD.proposal.id()))))
        .isEqualTo(SwapDecision.of(new ChainSwapEvent.Dropped(lapsed)));
  }

  @Test
  void aDifferentObstacleIsJournaled() {
    ChainSwapState state = decided(at(WORLD, "activated"), question(WORLD, "check obstructed"));
    Obstacle other =
        Obstacles.ofMissingParameters(ChainKind.DELTA, WORLD.proposal.terms().deltaParams());

    SwapDecision decision =
        new SwapRules(state)
            .decide(
                new SwapCommand.CheckGenesis(
                    WORLD.proposal.id(), new RebuiltPair.Obstructed(other)));

    assertThat(((SwapDecision.Decided) decision).events()).hasSize(1);
  }

  @Test
  void whoDidNotVoteYesIsNotMoved() {
    SwapDecision decision =
        new SwapRules(ChainSwapState.EMPTY)
            .decide(activate(WORLD, WORLD.certificate, Optional.of(WORLD.key(4).publicKey())));

    assertThat(decision)
        .isEqualTo(
            SwapDecision.noOwnYes(WORLD.key(4).publicKey().brief(), WORLD.certificate.proposal()));
  }

  @Test
  void aNodeWithoutAKeyStaysOnTheSourceChain() {
    assertThat(
            new SwapRules(ChainSwapState.EMPTY)
                .decide(activate(WORLD, WORLD.certificate, Optional.empty())))
        .isEqualTo(
            SwapDecision.noOwnYes("a node without a validator key", WORLD.certificate.proposal()));
  }

  @Test
  void aCertificateThatDoesNotVerifyIsNotActedOn() {
    UpgradeCertificate good = WORLD.certificate;
    UpgradeCertificate bad = Records.with(good, "sequence", good.sequence() + 1);

    SwapCommand.Activate activate = activate(WORLD, bad, Optional.of(WORLD.key(1).publicKey()));

    assertThat(rejection(new SwapRules(ChainSwapState.EMPTY).decide(activate)))
        .isEqualTo(((UpgradeVerdict.Refused) activate.verdict()).rejection());
  }

  @Test
  void aSecondBlockForOneActivationIsAContradiction() {
    SwapWorld other = new SwapWorld(NetworkId.TESTNET, List.of(1, 2, 3, 5, 4));
    ChainSwapState state = at(WORLD, "alpha-started");

    SwapDecision decision =
        new SwapRules(state)
            .decide(activate(WORLD, other.certificate, Optional.of(WORLD.key(1).publicKey())));

    assertThat(decision)
        .isEqualTo(new SwapDecision.Contradicted(WORLD.certificate, other.certificate));
  }

  @Test
  void retiredKeysCannotDisputeAnUpgradeThatHasBeenActivated(@TempDir Path home) {
    UpgradeCertificate rival = new SwapWorld(NetworkId.TESTNET, List.of(1, 2, 3, 5, 4)).certificate;
    NodeEnvironment old = WORLD.machine(new FileDisk(), home, 1);
    NodeEnvironment pinned =
        Records.with(
            old,
            "trust",
            new TrustStore(
                old.disk(), old.home(), Succession.successorPins(rival.terms()), old.verifier()));
    ChainSwapState state = at(WORLD, "alpha-started");
    var command = new UpgradeProtocol.Activate(WORLD.sourceId(), rival);

    assertThat(new SwapWork(old, network -> true).performIoForCommand(state, command)).isPresent();
    assertThat(new SwapWork(pinned, network -> true).performIoForCommand(state, command)).isEmpty();
  }

  @Test
  void handsOverOnlyAfterTheOldDeltaIsClosed() {
    ChainSwapState state = at(MAINNET, "alpha-genesis-verified");
    assertThat(state.findUpgradeReadyForNextStep()).isEmpty();
    assertThat(new SwapRules(state).decide(question(MAINNET, "place")))
        .isEqualTo(SwapDecision.nothing());

    state = decided(state, question(MAINNET, "close source"));

    assertThat(state.findUpgradeReadyForNextStep()).isPresent();
    assertThat(
            ((SwapDecision.Decided) new SwapRules(state).decide(question(MAINNET, "place")))
                .events())
        .hasOnlyElementsOfType(HandedOver.class)
        .hasSize(1);
    state = decided(state, question(MAINNET, "place"));
    assertThat(state.findLatestStarted()).isEmpty();
    assertThat(state.isHandedOverToMainnet()).isTrue();
    assertThat(state.findUpgradeReadyForNextStep()).isEmpty();
  }

  @Test
  void aClosedSourceDoesNotHideTheNewestStep() {
    ChainSwapState state = decided(at(WORLD, "alpha-stable"), question(WORLD, "close source"));

    assertThat(state.upgradeForStatus().orElseThrow().label()).isEqualTo("alpha-stable");
    assertThat(state.upgradeForStatus().orElseThrow().sourceClosed()).isTrue();
  }

  private static Rejection rejection(SwapDecision decision) {
    assertThat(decision).isInstanceOf(SwapDecision.Refused.class);
    return ((SwapDecision.Refused) decision).rejection();
  }

  private static ChainSwapState decided(ChainSwapState state, SwapCommand command) {
    ChainSwapState after = state;
    for (ChainSwapEvent event :
        ((SwapDecision.Decided) new SwapRules(state).decide(command)).events()) {
      after = after.withEvent(event);
    }
    return after;
  }

  /** The events of an upgrade without obstacles, in order. */
  static List<ChainSwapEvent> events(SwapWorld world, long stableAt) {
    Hash id = world.proposal.id();
    return List.of(
        new Preflighted(id, world.sourceId(), world.targetId(), SwapWorld.HEIGHT),
        new Activated(
            id,
            world.sourceId(),
            SwapWorld.HEIGHT,
            world.certificate.activation().hash(),
            world.certificate,
            false),
        new AlphaGenesisVerified(id, world.targetId().alpha()),
        new AlphaStarted(id, world.targetId()),
        new AlphaStable(id, stableAt, HEAD),
        new DeltaGenesisVerified(id, world.targetId().delta()),
        new DeltaStarted(id, world.targetId()),
        new Completed(id, 1, HEAD));
  }

  private static ChainSwapState at(SwapWorld world, String place) {
    ChainSwapState state = ChainSwapState.EMPTY;
    if (place.equals("nothing")) {
      return state;
    }
    if (place.equals("announced")) {
      return state.withEvent(
          new Blocked(
              world.proposal.id(), world.sourceId(), world.targetId(), SwapWorld.HEIGHT, OBSTACLE));
    }
    int last = PLACES.indexOf(place) - PLACES.indexOf("preflighted");
    for (ChainSwapEvent event : events(world, SwapWorld.MIN_ALPHA_BLOCKS).subList(0, last + 1)) {
      state = state.withEvent(event);
    }
    return state;
  }

  private static SwapCommand.Activate activate(
      SwapWorld world, UpgradeCertificate certificate, Optional<PublicKey> self) {
    UpgradeVerdict verdict =
        UpgradeCertificates.verify(
            certificate, world.pins(), Optional.of(world.sourceId()), Ed25519.verifier());
    return new SwapCommand.Activate(world.sourceId(), certificate, verdict, self, false);
  }

  private static SwapCommand question(SwapWorld world, String asked) {
    Hash id = world.proposal.id();
    RebuiltPair ready = new RebuiltPair.Ready(world.target);
    RebuiltPair obstructed = new RebuiltPair.Obstructed(OBSTACLE);
    return switch (asked) {
      case "prepare" ->
          new SwapCommand.Prepare(world.sourceId(), id, world.proposal.terms(), ready);
      case "prepare obstructed" ->
          new SwapCommand.Prepare(world.sourceId(), id, world.proposal.terms(), obstructed);
      case "activate" -> activate(world, world.certificate, Optional.of(world.key(1).publicKey()));
      case "check" -> new SwapCommand.CheckGenesis(id, ready);
      case "check obstructed" -> new SwapCommand.CheckGenesis(id, obstructed);
      case "place" -> new SwapCommand.Place(id, Optional.empty());
      case "place obstructed" -> new SwapCommand.Place(id, Optional.of(OBSTACLE));
      case "alpha advanced enough" ->
          new SwapCommand.Advance(
              world.targetId(), ChainKind.ALPHA, SwapWorld.MIN_ALPHA_BLOCKS, HEAD);
      case "alpha advanced too little" ->
          new SwapCommand.Advance(
              world.targetId(), ChainKind.ALPHA, SwapWorld.MIN_ALPHA_BLOCKS - 1, HEAD);
      case "delta advanced" -> new SwapCommand.Advance(world.targetId(), ChainKind.DELTA, 1, HEAD);
      case "old alpha advanced" ->
          new SwapCommand.Advance(world.sourceId(), ChainKind.ALPHA, 100, HEAD);
      case "verify delta" -> new SwapCommand.VerifyDelta(id, world.targetId().delta());
      case "start delta" -> new SwapCommand.StartDelta(id);
      case "close source" -> new SwapCommand.CloseSource(world.sourceId(), 41, HEAD);
      default -> throw new IllegalArgumentException(asked);
    };
  }

  @Test
  void noOtherProposalHidesOneThatIsBlockedOrPrepared() {
    Hash one = SwapWorld.hash("one");
    Hash other = SwapWorld.hash("other");
    ChainSwapEvent prepared = new Preflighted(other, WORLD.sourceId(), WORLD.targetId(), 50);
    ChainSwapState state =
        ChainSwapState.EMPTY
            .withEvent(new Blocked(one, WORLD.sourceId(), WORLD.targetId(), 40, OBSTACLE))
            .withEvent(prepared);
    assertThat(state.upgradeForStatus().map(Upgrade::proposal)).contains(one);

    state =
        state
            .withEvent(new Preflighted(one, WORLD.sourceId(), WORLD.targetId(), 40))
            .withEvent(new ChainSwapEvent.Dropped(one));
    assertThat(state.upgradeForStatus().map(Upgrade::proposal)).contains(other);
  }
}
