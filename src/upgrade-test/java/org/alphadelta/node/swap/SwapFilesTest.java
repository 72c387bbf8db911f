package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.UpgradeProtocol.HandOver;
import org.alphadelta.node.runtime.UpgradeProtocol.NoUpgrade;
import org.alphadelta.node.runtime.UpgradeProtocol.Progress;
import org.alphadelta.node.runtime.UpgradeProtocol.Recovered;
import org.alphadelta.node.runtime.UpgradeProtocol.RetireSource;
import org.alphadelta.node.runtime.UpgradeProtocol.Retry;
import org.alphadelta.node.runtime.UpgradeProtocol.StartAlpha;
import org.alphadelta.node.runtime.UpgradeProtocol.StartDelta;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.AttestationSlot;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.SigningFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwapFilesTest {
  private static final Path HOME = Path.of("/home/v");
  private static final HomeLayout LAYOUT = new HomeLayout(HOME);
  private static final SwapWorld WORLD = new SwapWorld();

  private final FaultyDisk disk = new FaultyDisk();
  private final List<ChainSwapEvent> journal = new ArrayList<>();

  private NodeEnvironment settled(SwapWorld world, int validator) {
    NodeEnvironment environment = world.machine(disk, HOME, validator);
    world.settle(environment);
    return environment;
  }

  @Test
  void anUnexpectedGenesisIsBlockedByItsFirstDifferingFieldAndNothingIsTouched() {
    NodeEnvironment environment = settled(WORLD, 1);
    GenesisPair other = WORLD.otherTarget();
    WORLD.pin(environment, other.alpha().parameters());
    ProposalTerms right = WORLD.proposal.terms();
    ProposalTerms wrong = Records.with(right, "alphaParams", other.alpha().parameters().cid());
    long operations = disk.countOperations();

    RebuiltPair check = new SwapFiles(environment).runPreflight(WORLD.sourceId(), wrong);

    assertThat(disk.countOperations()).isEqualTo(operations);
    Obstacle obstacle = ((RebuiltPair.Obstructed) check).obstacle();
    assertThat(obstacle.kind()).isEqualTo(Obstacle.Kind.GENESIS_DIFFERS);
    assertThat(obstacle.subject()).isEqualTo("alpha parameters");
    assertThat(obstacle.found()).isEqualTo(other.alpha().parameters().cid().digest().toString());
    assertThat(obstacle.expected()).isEqualTo(right.alphaParams().digest().toString());
  }

  @Test
  void aValidatorThatHasRotatedUpgradesWithItsNewKeyAndKeepsItsIdentity() {
    KeyPair first = KeyPair.ofSeed(SwapWorld.hash("a key that has left").bytes());
    NodeEnvironment environment = WORLD.machine(disk, HOME, first, WORLD.key(1));
    WORLD.settle(environment);

    Saga saga = new Saga(WORLD, environment, journal).run();

    ChainId alpha = WORLD.targetId().chain(ChainKind.ALPHA);
    assertThat(saga.upgrade().step()).isEqualTo(UpgradeStep.COMPLETED);
    assertThat(disk.exists(LAYOUT.signState(alpha, new ValidatorId(first.publicKey())))).isTrue();
    assertThat(disk.exists(LAYOUT.signState(alpha, new ValidatorId(WORLD.key(1).publicKey()))))
        .isFalse();
    assertThat(new SwapFiles(environment).readAttestation(saga.upgrade()))
        .map(signed -> signed.attestation().governor())
        .contains(WORLD.key(1).publicKey());
  }

  @Test
  void deltasFirstDifferenceIsNamedToo() {
    NodeEnvironment environment = settled(WORLD, 1);
    ProposalTerms right = WORLD.proposal.terms();
    ProposalTerms wrong =
        Records.with(
            right,
            "deltaHeader",
            Records.with(right.deltaHeader(), "stateRoot", SwapWorld.hash("another state")));

    RebuiltPair check = new SwapFiles(environment).rebuildGenesis(WORLD.sourceId(), wrong);

    Obstacle obstacle = ((RebuiltPair.Obstructed) check).obstacle();
    assertThat(obstacle.subject()).isEqualTo("delta state_root");
    assertThat(obstacle.found()).isEqualTo(right.deltaHeader().stateRoot().toString());
  }

  @Test
  void anExpectedHashThatNoHeaderHasIsADifference() {
    NodeEnvironment environment = settled(WORLD, 1);
    ProposalTerms right = WORLD.proposal.terms();
    ProposalTerms wrong = Records.with(right, "deltaExpectedHash", SwapWorld.hash("another delta"));

    RebuiltPair check = new SwapFiles(environment).rebuildGenesis(WORLD.sourceId(), wrong);

    assertThat(((RebuiltPair.Obstructed) check).obstacle().subject()).isEqualTo("delta hash");
  }

  /**
   * If the preflight's duration still counted, one slow preflight would delay every later retry by
   * fifty times that duration.
   */
  @Test
  void preflightTimeDoesNotExtendTheBackoffAfterActivation() {
    Saga saga = new Saga(WORLD, settled(WORLD, 1), journal).alone();
    saga.deliver(new UpgradeProtocol.Prepare(WORLD.sourceId(), WORLD.proposal));
    assertThat(saga.lastPreflight()).isPositive();

    saga.deliver(new UpgradeProtocol.Activate(WORLD.sourceId(), WORLD.certificate));
    assertThat(saga.lastPreflight()).isZero();
  }

  @Test
  void lostParametersBlockAnActivatedUpgradeUntilTheyAreBack() {
    NodeEnvironment environment = settled(WORLD, 1);
    SortedMap<Path, Bytes> before = Saga.files(disk, HOME);
    Path params = LAYOUT.parameters(WORLD.proposal.terms().deltaParams());
    disk.delete(params);

    Saga saga = new Saga(WORLD, environment, journal).run();

    Upgrade upgrade = saga.upgrade();
    assertThat(upgrade.step()).isEqualTo(UpgradeStep.ACTIVATED);
    assertThat(upgrade.obstacle().orElseThrow().kind()).isEqualTo(Obstacle.Kind.PARAMETERS_MISSING);
    assertThat(disk.exists(LAYOUT.pair(WORLD.targetId()))).isFalse();
    assertThat(new ChainPointer(disk, LAYOUT).read()).contains(WORLD.sourceId());
    Path marked =
        LAYOUT.signState(
            WORLD.sourceId().chain(ChainKind.ALPHA), new ValidatorId(WORLD.key(1).publicKey()));
    before.forEach(
        (path, content) -> {
          if (!path.equals(params) && !path.equals(marked)) {
            assertThat(Saga.files(disk, HOME)).containsEntry(path, content);
          }
        });

    WORLD.pin(environment, WORLD.target.delta().parameters());
    saga.deliver(new Retry(Occasion.OPERATOR));

    assertThat(saga.upgrade().step()).isEqualTo(UpgradeStep.COMPLETED);
  }

  @Test
  void aFlippedBitInAParameterFileBlocksByName() {
    NodeEnvironment environment = settled(WORLD, 1);
    disk.flipBit(LAYOUT.parameters(WORLD.proposal.terms().alphaParams()), 5, 3);

    RebuiltPair check =
        new SwapFiles(environment).runPreflight(WORLD.sourceId(), WORLD.proposal.terms());

    assertThat(((RebuiltPair.Obstructed) check).obstacle().kind())
        .isEqualTo(Obstacle.Kind.PARAMETERS_DAMAGED);
  }

  @Test
  void aFullDiskIsFoundDaysBefore() {
    NodeEnvironment environment = settled(WORLD, 1);
    disk.limitFreeSpace(1000);

    RebuiltPair check =
        new SwapFiles(environment).runPreflight(WORLD.sourceId(), WORLD.proposal.terms());

    assertThat(((RebuiltPair.Obstructed) check).obstacle().kind())
        .isEqualTo(Obstacle.Kind.DISK_FAILED);
    disk.limitFreeSpace(Long.MAX_VALUE);
    assertThat(Saga.files(disk, LAYOUT.temporary())).isEmpty();
  }

  /** The disk is full from each of the writes in {@code signing/} on, until it is repaired. */
  @Test
  void aFullDiskUnderTheSignerBlocksTheUpgradeUntilThereIsRoom() {
    settled(WORLD, 1);
    for (int room = 0; ; room++) {
      AtomicInteger writesLeft = new AtomicInteger(Integer.MAX_VALUE);
      Disk filling =
          InterceptedDisk.of(
              disk.copy(),
              (operation, file) -> {
                if ((operation.equals("write") || operation.equals("append"))
                    && file.startsWith(LAYOUT.signing())
                    && file.toString().endsWith(".new")
                    && writesLeft.getAndDecrement() <= 0) {
                  throw new DiskFailure(operation, file, "No space left on device");
                }
              });
      Saga saga = new Saga(WORLD, WORLD.machine(filling, HOME, 1), new ArrayList<>()).alone();
      saga.deliver(new UpgradeProtocol.Prepare(WORLD.sourceId(), WORLD.proposal));
      writesLeft.set(room);
      saga.deliver(new UpgradeProtocol.Activate(WORLD.sourceId(), WORLD.certificate));
      saga.deliver(new UpgradeProtocol.DeltaClosed(WORLD.sourceId(), 41, SwapWorld.hash("D")));
      if (writesLeft.get() >= 0) {
        assertThat(room).as("the attestation, two states, and their records").isGreaterThan(5);
        return;
      }
      assertThat(saga.upgrade().obstacle()).map(Obstacle::kind).contains(Obstacle.Kind.DISK_FAILED);

      writesLeft.set(Integer.MAX_VALUE);
      saga.deliver(new Retry(Occasion.OPERATOR));
      assertThat(saga.orders).as("room for %s writes", room).anyMatch(StartAlpha.class::isInstance);
    }
  }

  @Test
  void anUnreadableGenesisBeforeAVoteIsOnlyAWarning() {
    settled(WORLD, 1);
    Disk unreadable =
        InterceptedDisk.of(
            disk,
            (operation, file) -> {
              if (operation.equals("open")) {
                throw new DiskFailure(operation, file, "Too many open files");
              }
            });

    RebuiltPair check = foreseen(WORLD.machine(unreadable, HOME, 1));

    assertThat(((RebuiltPair.Obstructed) check).obstacle().kind())
        .isEqualTo(Obstacle.Kind.DISK_FAILED);
  }

  private static RebuiltPair foreseen(NodeEnvironment environment) {
    return new SwapWork(environment, network -> true)
        .runPreflight(WORLD.sourceId(), WORLD.proposal);
  }

  /** For every directory, the operator is warned before the chain decides. */
  @Test
  void aFolderThatCannotBeWrittenIsFoundDaysBefore() {
    settled(WORLD, 1);
    disk.mkdirs(LAYOUT.certificates());
    for (Path folder :
        List.of(
            HOME, LAYOUT.chains(), LAYOUT.signing(), LAYOUT.certificates(), LAYOUT.parameters())) {
      Disk refusing =
          InterceptedDisk.of(
              disk,
              (operation, file) -> {
                if (operation.equals("create") && folder.equals(file.getParent())) {
                  throw new DiskFailure(operation, file, "Permission denied");
                }
              });

      RebuiltPair check =
          new SwapFiles(WORLD.machine(refusing, HOME, 1))
              .runPreflight(WORLD.sourceId(), WORLD.proposal.terms());

      Obstacle obstacle = ((RebuiltPair.Obstructed) check).obstacle();
      assertThat(obstacle.kind()).isEqualTo(Obstacle.Kind.DISK_FAILED);
      assertThat(obstacle.subject()).startsWith("create " + HOME.relativize(folder));
    }
  }

  @Test
  void theNodeIsOrderedInTheOrderOfTheSteps() {
    Saga saga = new Saga(WORLD, settled(WORLD, 1), journal).run();

    assertThat(
            saga.orders.stream()
                .filter(o -> !(o instanceof Progress || o instanceof NoUpgrade))
                .<Class<?>>map(Object::getClass)
                .toList())
        .containsExactly(Recovered.class, RetireSource.class, StartAlpha.class, StartDelta.class);
    assertThat(saga.orders.get(0)).isEqualTo(new Recovered(Optional.empty()));
    assertThat(saga.orders)
        .contains(
            new RetireSource(WORLD.sourceId(), SwapWorld.HEIGHT),
            new StartAlpha(WORLD.target, Optional.of(WORLD.attestation(WORLD.target, 1))));
    assertThat(new CertificateStore(disk, LAYOUT).readAll()).containsExactly(WORLD.certificate);
  }

  @Test
  void afterARestartTheNodeIsToldThePairAndAllOrdersAgain() {
    NodeEnvironment environment = settled(WORLD, 1);
    List<org.alphadelta.node.runtime.UpgradeProtocol.Notification> first =
        new Saga(WORLD, environment, journal).run().orders;
    SortedMap<Path, Bytes> files = Saga.files(disk, HOME);

    List<org.alphadelta.node.runtime.UpgradeProtocol.Notification> again =
        new Saga(WORLD, environment, journal).run().orders;

    assertThat(again.get(0)).isEqualTo(new Recovered(Optional.of(WORLD.targetId())));
    assertThat(again.subList(1, 5)).isSubsetOf(first);
    assertThat(Saga.files(disk, HOME)).isEqualTo(files);
  }

  @Test
  void aGovernorOfTheTargetAttestsOnce() {
    NodeEnvironment environment = settled(WORLD, 5);
    new Saga(WORLD, environment, journal).run();

    AttestationSlot slot =
        new AttestationSlot(disk, LAYOUT, NetworkId.TESTNET, 1, WORLD.key(5).publicKey());
    assertThat(slot.read()).contains(WORLD.attestation(WORLD.target, 5));
  }

  @Test
  void aGovernorThatAttestedAnotherPairIsBlockedBeforeAnyWrite() {
    NodeEnvironment environment = settled(WORLD, 1);
    new AttestationSlot(disk, LAYOUT, NetworkId.TESTNET, 1, WORLD.key(1).publicKey())
        .saveIfAbsent(WORLD.attestation(WORLD.otherTarget(), 1));

    Saga saga = new Saga(WORLD, environment, journal).run();

    assertThat(saga.upgrade().step()).isEqualTo(UpgradeStep.ALPHA_GENESIS_VERIFIED);
    assertThat(saga.upgrade().obstacle().orElseThrow().kind())
        .isEqualTo(Obstacle.Kind.OTHER_ATTESTED);
    assertThat(disk.exists(LAYOUT.pair(WORLD.targetId()))).isFalse();
    assertThat(new ChainPointer(disk, LAYOUT).read()).contains(WORLD.sourceId());
  }

  @Test
  void aYesVoterOutsideTheTargetBecomesAnObserver(@TempDir Path real) throws IOException {
    SwapWorld world = new SwapWorld(NetworkId.TESTNET, List.of(1, 2, 3, 4, 5));
    NodeEnvironment environment = settled(world, 4);

    Saga saga = new Saga(world, environment, journal).run();

    assertThat(saga.upgrade().step()).isEqualTo(UpgradeStep.COMPLETED);
    assertThat(saga.orders)
        .noneMatch(o -> o instanceof StartAlpha start && start.attestation().isPresent());
    HomeLayout home = onDisk(real);
    Files.createDirectories(home.validatorKey());
    assertThat(new SigningFolder(home).findMissingStates())
        .as("what stops the next start")
        .isEmpty();
  }

  /** Copies the same files to the real disk. */
  private HomeLayout onDisk(Path real) throws IOException {
    for (Map.Entry<Path, Bytes> file : Saga.files(disk, HOME).entrySet()) {
      Path path = real.resolve(HOME.relativize(file.getKey()));
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue().toArray());
    }
    return new HomeLayout(real);
  }

  @Test
  void afterAKillAtTheActivationTheOldAlphaIsMarkedBeforeAnyChainRuns() throws IOException {
    NodeEnvironment environment = settled(WORLD, 1);
    assertThatThrownBy(() -> new Saga(WORLD, environment, journal, 2).run())
        .hasMessageContaining("Activated");
    SignRecord marked = oldAlpha().withLastSignableHeight(SwapWorld.HEIGHT);
    assertThat(oldAlpha()).isNotEqualTo(marked);

    new Saga(WORLD, environment, journal).alone();

    assertThat(oldAlpha()).isEqualTo(marked);
  }

  private SignRecord oldAlpha() throws IOException {
    FileSignState state =
        new FileSignState(
            disk,
            LAYOUT,
            WORLD.sourceId().chain(ChainKind.ALPHA),
            new ValidatorId(WORLD.key(1).publicKey()));
    try {
      return state.load().orElseThrow();
    } finally {
      state.close();
    }
  }

  @Test
  void aSignStateThatVanishedAfterTheStartIsNeverMadeAgain() {
    NodeEnvironment environment = settled(WORLD, 1);
    new Saga(WORLD, environment, journal).run();
    Path state =
        LAYOUT.signState(
            WORLD.targetId().chain(ChainKind.DELTA), new ValidatorId(WORLD.key(1).publicKey()));
    disk.delete(state);

    assertThatThrownBy(() -> new Saga(WORLD, environment, journal).run())
        .isInstanceOf(StoreDamage.class)
        .hasMessageContaining("signing state is missing");
    assertThat(disk.exists(state)).isFalse();
  }

  @Test
  void aSignStateThatVanishedBesideAMadeDirectoryIsNeverMadeAgain() {
    NodeEnvironment environment = settled(WORLD, 1);
    new Saga(WORLD, environment, journal).run();
    int started =
        journal.indexOf(new ChainSwapEvent.AlphaStarted(WORLD.proposal.id(), WORLD.targetId()));
    List<ChainSwapEvent> beforeTheStart = new ArrayList<>(journal.subList(0, started));
    disk.delete(
        LAYOUT.signState(
            WORLD.targetId().chain(ChainKind.ALPHA), new ValidatorId(WORLD.key(1).publicKey())));

    assertThatThrownBy(() -> new Saga(WORLD, environment, beforeTheStart).run())
        .isInstanceOf(StoreDamage.class);
  }

  @ParameterizedTest
  @CsvSource({"preflight.new, true", "upgrade-info.json.new, false"})
  void aHandoverThatTheDiskRefusesIsBlockedAndGoesOn(String refused, boolean journaled) {
    SwapWorld world = new SwapWorld(NetworkId.MAINNET, List.of(1, 2, 3, 5));
    settled(world, 1);
    AtomicBoolean repaired = new AtomicBoolean();
    Disk refusing =
        InterceptedDisk.of(
            disk,
            (operation, file) -> {
              if (operation.equals("create")
                  && file.equals(HOME.resolve(refused))
                  && !repaired.get()) {
                throw new DiskFailure(operation, file, "Permission denied");
              }
            });

    Saga saga = new Saga(world, world.machine(refusing, HOME, 1), journal).run();

    assertThat(saga.orders).noneMatch(HandOver.class::isInstance);
    assertThat(
            ((UpgradeProtocol.Progress) saga.orders.getLast()).blocked().orElseThrow().sentence())
        .contains(refused);
    assertThat(saga.upgrade().obstacle().isPresent()).isEqualTo(journaled);
    repaired.set(true);
    saga.deliver(new UpgradeProtocol.Retry(Occasion.TIME));
    assertThat(saga.orders).contains(new HandOver(world.proposal.id()));
    assertThat(((UpgradeProtocol.Progress) saga.orders.getLast()).blocked()).isEmpty();
    assertThat(disk.exists(LAYOUT.upgradeInfo())).isTrue();
  }

  @Test
  void aHandoverWritesTheInfoAndSaysSoAgainAfterEachRestart() {
    SwapWorld world = new SwapWorld(NetworkId.MAINNET, List.of(1, 2, 3, 5));
    NodeEnvironment environment = settled(world, 1);

    Saga saga = new Saga(world, environment, journal).run();

    assertThat(saga.orders.get(saga.orders.size() - 2))
        .isEqualTo(new HandOver(world.proposal.id()));
    assertThat(saga.orders).noneMatch(o -> o instanceof StartAlpha);
    String info = disk.read(LAYOUT.upgradeInfo(), 10_000).orElseThrow().utf8();
    assertThat(info)
        .contains(
            "\"build\" : \"mainnet\"", world.proposal.id().hex(), world.targetId().alpha().hex());
    assertThat(disk.exists(LAYOUT.genesis(world.targetId()))).isTrue();
    assertThat(new ChainPointer(disk, LAYOUT).read()).contains(world.targetId());

    disk.delete(LAYOUT.genesis(world.targetId())); // as on another machine of the validator
    Saga again = new Saga(world, environment, journal).run();

    assertThat(disk.exists(LAYOUT.genesis(world.targetId()))).isTrue();
    assertThat(again.orders.get(0)).isEqualTo(new Recovered(Optional.empty()));
    assertThat(again.orders).contains(new HandOver(world.proposal.id()));
  }
}
