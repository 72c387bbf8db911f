package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.UpgradeProtocol.FetchParameters;
import org.alphadelta.node.runtime.UpgradeProtocol.Notification;
import org.alphadelta.node.runtime.UpgradeProtocol.Occasion;
import org.alphadelta.node.runtime.UpgradeProtocol.RetireSource;
import org.alphadelta.node.runtime.UpgradeProtocol.StartAlpha;
import org.alphadelta.node.runtime.UpgradeProtocol.StartDelta;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;
import org.junit.jupiter.api.Test;

class StandbySwapTest {
  private static final Path HOME = Path.of("/home/v");
  private static final HomeLayout LAYOUT = new HomeLayout(HOME);
  private static final SwapWorld WORLD = new SwapWorld();
  private static final Notification RETIRE = new RetireSource(WORLD.sourceId(), SwapWorld.HEIGHT);
  private static final Notification ALPHA = new StartAlpha(WORLD.target, Optional.empty());

  private final FaultyDisk disk = new FaultyDisk();
  private final NodeEnvironment machine = WORLD.machine(disk, HOME, Optional.empty());
  private final ChainPointer pointer = new ChainPointer(disk, LAYOUT);
  private final TestInbox<Notification> node = TestInbox.create();
  private final List<ChainSwapEvent> unread = new ArrayList<>();
  private ChainSwapState journal = ChainSwapState.EMPTY;
  private Optional<String> unready = Optional.empty();
  private boolean runsTarget = true;
  private final BehaviorTestKit<UpgradeProtocol.Command> standby =
      BehaviorTestKit.create(
          StandbySwap.create(
              node.getRef(),
              machine,
              new UpgradeProtocol.Holder(
                  () ->
                      List.of(
                          Journaled.initialState(
                              ChainSwap.STREAM, journal, ChainSwapState::withEvent)),
                  why -> unready = why),
              network -> runsTarget));

  @Test
  void repeatsEachStepOnlyAfterTheHolderHasJournaledIt() {
    begin(WORLD);

    assertThat(readUntil(UpgradeStep.PREFLIGHTED)).isEmpty();
    assertThat(readUntil(UpgradeStep.ALPHA_GENESIS_VERIFIED)).containsExactly(RETIRE);
    assertThat(new CertificateStore(disk, LAYOUT).readAll()).containsExactly(WORLD.certificate);
    assertThat(disk.exists(LAYOUT.genesis(WORLD.targetId()))).isFalse();
    assertThat(readUntil(UpgradeStep.DELTA_GENESIS_VERIFIED)).containsExactly(RETIRE, ALPHA);
    assertThat(pointer.read()).contains(WORLD.targetId());
    assertThat(readUntil(UpgradeStep.DELTA_STARTED))
        .containsExactly(RETIRE, ALPHA, new StartDelta(WORLD.targetId()));
    assertThat(disk.list(LAYOUT.signing())).noneMatch(name -> name.endsWith(".state"));
    assertThat(unready).isEmpty();
  }

  @Test
  void isNotReadyUntilItHasFetchedAMissingFile() {
    begin(WORLD);
    disk.list(LAYOUT.parameters()).forEach(name -> disk.delete(LAYOUT.parameters().resolve(name)));

    assertThat(readUntil(UpgradeStep.ALPHA_STARTED))
        .containsExactly(RETIRE, new FetchParameters(WORLD.proposal.terms().alphaParams()));
    assertThat(unready).isPresent();

    WORLD.pin(machine, WORLD.target.alpha().parameters());
    WORLD.pin(machine, WORLD.target.delta().parameters());
    assertThat(poll(Occasion.PARAMETERS)).containsExactly(RETIRE, ALPHA);
    assertThat(unready).isEmpty();
  }

  @Test
  void opensNoChainsThatItsBuildCannotRun() {
    begin(WORLD);
    runsTarget = false;

    assertThat(readUntil(UpgradeStep.ALPHA_STARTED)).containsExactly(RETIRE);
    assertThat(pointer.read()).contains(WORLD.sourceId());
    assertThat(unready).isPresent();
  }

  @Test
  void leavesAMissedUpgradeToTheGenesisFetcher() {
    begin(WORLD);

    assertThat(readUntil(UpgradeStep.COMPLETED)).containsExactly(RETIRE);
    assertThat(disk.exists(LAYOUT.genesis(WORLD.targetId()))).isFalse();
  }

  @Test
  void leavesTheHandoverToAHolder() {
    begin(new SwapWorld(NetworkId.MAINNET, List.of(1, 2, 3, 5)));

    assertThat(readUntil(UpgradeStep.HANDED_OVER)).containsExactly(RETIRE);
    assertThat(pointer.read()).contains(WORLD.sourceId());
    assertThat(disk.exists(LAYOUT.upgradeInfo())).isFalse();
  }

  /** Lets another machine journal the whole upgrade. */
  private void begin(SwapWorld world) {
    NodeEnvironment holder = world.machine(new FaultyDisk(), HOME, 1);
    world.settle(holder);
    new Saga(world, holder, unread).run();
    world.settle(machine);
    assertThat(node.getAllReceived()).startsWith(new UpgradeProtocol.Recovered(Optional.empty()));
  }

  private List<Notification> readUntil(UpgradeStep step) {
    while (journal.knownUpgrades().stream().noneMatch(upgrade -> upgrade.step() == step)) {
      journal = journal.withEvent(unread.removeFirst());
    }
    return poll(Occasion.TIME);
  }

  private List<Notification> poll(Occasion occasion) {
    standby.run(new UpgradeProtocol.Retry(occasion));
    return node.getAllReceived().stream()
        .filter(order -> !(order instanceof UpgradeProtocol.Progress))
        .toList();
  }
}
