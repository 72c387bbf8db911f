package org.alphadelta.node.voting;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.bootstrap.Generations;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Deliveries;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.protocol.ledger.InheritingChains;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Validator 1 of four has voted Yes on an upgrade that its chain approved. */
class CertificateAssemblerTest extends ActorSystemTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final List<SignedAttestation> ATTESTATIONS = Pairs.attestations(SOURCE, 1, 4);
  private static final Duration AGAIN = Duration.ofMillis(500);

  private static final UpgradeCertificate CERTIFICATE = Generations.ONE;

  private TestProbe<GenesisStore.Command> store;
  private TestProbe<ChainPair.Command> chains;
  private TestProbe<UpgradeProtocol.Command> upgrade;
  private ActorRef<CertificateAssembler.Command> assembler;
  private ActorRef<GenesisStore.CertificatesHeld> held;

  @BeforeEach
  void live() {
    actors = new ActorSystemRun(home);
    store = actors.probe();
    chains = actors.probe();
    upgrade = actors.probe();
    assembler =
        actors.kit.spawn(
            CertificateAssembler.create(
                store.getRef(),
                Optional.of(upgrade.getRef()),
                Optional.of(ValidatorKeys.of(Actors.pair(1)))));
    held = store.expectMessageClass(GenesisStore.FollowCertificates.class).replyTo();
  }

  private static Ratifier.Approved approval() {
    return new Ratifier.Approved(
        SOURCE.id(),
        new RatifierEvent.ProposalApproved(
            SOURCE.alpha().hash(),
            CERTIFICATE.proposal(),
            40,
            CERTIFICATE.activation().hash(),
            BallotCount.NONE,
            BallotCount.NONE,
            CERTIFICATE.stayers(),
            Optional.empty()));
  }

  private void opened() {
    assembler.tell(new CertificateAssembler.Opened(SOURCE.id(), chains.getRef()));
  }

  /** Answers one request for attestations and one request for the certificate. */
  private void assembles(Optional<UpgradeCertificate> certificate) {
    store
        .expectMessageClass(GenesisStore.Served.class)
        .replyTo()
        .tell(Optional.of(new ServedGenesis(SOURCE, ATTESTATIONS, List.of())));
    ChainPair.Certify ask = chains.expectMessageClass(ChainPair.Certify.class);
    assertThat(ask.attestations()).isEqualTo(ATTESTATIONS);
    assertThat(ask.proposal()).isEqualTo(CERTIFICATE.proposal());
    ask.replyTo().tell(certificate);
  }

  @Test
  void repeatsUntilTheChainHasAllPartsAndTheStoreAValidCertificate() {
    opened();
    assembler.tell(approval());
    assembles(Optional.empty());
    actors.time.timePasses(AGAIN);
    assembles(Optional.of(CERTIFICATE));
    store.expectMessage(new GenesisStore.Certified(List.of(CERTIFICATE)));
    actors.time.timePasses(AGAIN);
    assembles(Optional.of(CERTIFICATE));
    store.expectMessage(new GenesisStore.Certified(List.of(CERTIFICATE)));
    held.tell(new GenesisStore.CertificatesHeld(List.of(CERTIFICATE)));
    upgrade.expectMessage(new UpgradeProtocol.Activate(SOURCE.id(), CERTIFICATE));
    actors.time.timePasses(AGAIN);
    store.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  @Tag("slow")
  void asksOthersForTheCertificateThatItCannotAssemble() {
    opened();
    assembler.tell(approval());
    for (int i = 0; i < CertificateAssembler.ATTEMPTS; i++) {
      store.expectMessageClass(GenesisStore.Served.class);
      actors.time.timePasses(AGAIN);
    }
    store.expectMessage(new GenesisStore.FindSuccessor(SOURCE.id()));
  }

  @Test
  void doesNotBeginToFollowAfterTheDeadline() {
    TestProbe<CommandResult> operator = actors.probe();
    RequestDeadline passed = RequestDeadline.after(Duration.ZERO);
    assembler.tell(new CertificateAssembler.Follow(CERTIFICATE, passed, operator.getRef()));
    operator.expectMessage(CommandResult.TOO_LATE);
  }

  @Test
  void followsOnlyACertificateThatTheStoreHolds() {
    TestProbe<CommandResult> operator = actors.probe();
    var follow =
        new CertificateAssembler.Follow(CERTIFICATE, RequestDeadline.NEVER, operator.getRef());
    opened();

    assembler.tell(follow);
    operator.expectMessageClass(CommandResult.Refused.class);
    store.expectMessage(new GenesisStore.Certified(List.of(CERTIFICATE)));
    upgrade.expectNoMessage(ActorSystemRun.SILENCE);

    held.tell(new GenesisStore.CertificatesHeld(List.of(CERTIFICATE)));
    assembler.tell(follow);
    operator.expectMessage(new CommandResult.Accepted(CERTIFICATE.proposal()));
    upgrade.expectMessage(new UpgradeProtocol.Activate(SOURCE.id(), CERTIFICATE, true));
  }

  @Test
  void repeatsActivateUntilTheSourceIsLeft() {
    opened();
    held.tell(new GenesisStore.CertificatesHeld(List.of(CERTIFICATE)));
    upgrade.expectNoMessage(ActorSystemRun.SILENCE);
    assembler.tell(approval());
    upgrade.expectMessage(new UpgradeProtocol.Activate(SOURCE.id(), CERTIFICATE));
    assembler.tell(approval());
    upgrade.expectMessage(new UpgradeProtocol.Activate(SOURCE.id(), CERTIFICATE));
    assembler.tell(new CertificateAssembler.Left(SOURCE.id()));
    assembler.tell(approval());
    held.tell(new GenesisStore.CertificatesHeld(List.of(CERTIFICATE)));
    upgrade.expectNoMessage(ActorSystemRun.SILENCE);
    store.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  void activatesFromTheCertificateAloneOnlyIfItInheritsAndAlphaIsStuck() {
    held.tell(new GenesisStore.CertificatesHeld(List.of(CERTIFICATE)));
    reaches(5, 2 * CertificateAssembler.STUCK_REPORTS);
    UpgradeCertificate inheriting =
        Pairs.certificate(SOURCE, InheritingChains.TARGET, 40, List.of(1, 2, 3));
    held.tell(new GenesisStore.CertificatesHeld(List.of(inheriting)));
    reaches(6, CertificateAssembler.STUCK_REPORTS / 2);
    reaches(7, CertificateAssembler.STUCK_REPORTS / 2 + 1);
    upgrade.expectNoMessage(ActorSystemRun.SILENCE);

    reaches(7, CertificateAssembler.STUCK_REPORTS);
    upgrade.expectMessage(new UpgradeProtocol.Activate(SOURCE.id(), inheriting));
  }

  private void reaches(long height, int reports) {
    for (int i = 0; i < reports; i++) {
      assembler.tell(new CertificateAssembler.Reached(SOURCE.id(), height));
    }
  }

  @Test
  void anApprovalBeforeItsPairIsOpenIsTakenUpWhenItComesAgain() {
    assembler.tell(approval());
    store.expectNoMessage(ActorSystemRun.SILENCE);
    opened();
    assembler.tell(approval());
    assembles(Optional.of(CERTIFICATE));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource(Deliveries.OF_THREE)
  void activatesInAnyOrderOfPairApprovalAndCertificate(List<Integer> script) {
    Runnable approved = () -> assembler.tell(approval());
    Runnable certified = () -> held.tell(new GenesisStore.CertificatesHeld(List.of(CERTIFICATE)));
    List<Runnable> said = List.of(this::opened, approved, certified);

    script.stream().map(said::get).forEach(Runnable::run);
    if (!script.contains(said.indexOf(approved))) {
      approved.run();
    }
    if (!script.contains(said.indexOf(certified))) {
      // That notification is not repeated, so the assembler must ask.
      approved.run();
      store
          .expectMessageClass(GenesisStore.Served.class)
          .replyTo()
          .tell(Optional.of(new ServedGenesis(SOURCE, ATTESTATIONS, List.of(CERTIFICATE))));
    }

    upgrade.expectMessage(new UpgradeProtocol.Activate(SOURCE.id(), CERTIFICATE));
  }
}
