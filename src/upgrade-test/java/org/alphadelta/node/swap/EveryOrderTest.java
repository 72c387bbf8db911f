package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.runtime.Deliveries;
import org.alphadelta.node.runtime.UpgradeProtocol.Activate;
import org.alphadelta.node.runtime.UpgradeProtocol.ChainAdvanced;
import org.alphadelta.node.runtime.UpgradeProtocol.Command;
import org.alphadelta.node.runtime.UpgradeProtocol.DeltaClosed;
import org.alphadelta.node.runtime.UpgradeProtocol.Prepare;
import org.alphadelta.node.runtime.UpgradeProtocol.Retry;
import org.alphadelta.node.runtime.UpgradeStep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Delivers the upgrade's messages in every order, twice, or not at all. The upgrade must still
 * finish, because each sender repeats its state later.
 *
 * <p>This takes a sample of the orders. {@code -Dswap.every=1} takes all.
 */
@Tag("campaign")
class EveryOrderTest {
  private static final Path HOME = Path.of("/home/v");

  /**
   * How often the senders repeat their state. A message that depended on a lost one takes effect on
   * a repetition.
   */
  private static final int REPETITIONS = 4;

  enum Delivery {
    ONCE,
    TWICE,
    /** Each message of the script is lost once. */
    ONE_LOST
  }

  @ParameterizedTest
  @EnumSource
  void anUpgradeIsCompletedHoweverItsMessagesCome(Delivery delivery) {
    everyScript(new SwapWorld(), delivery, UpgradeStep.COMPLETED);
  }

  @ParameterizedTest
  @EnumSource
  void aHandoverWaitsForNoMessageThatCameTooEarly(Delivery delivery) {
    everyScript(
        new SwapWorld(NetworkId.MAINNET, List.of(1, 2, 3, 5)), delivery, UpgradeStep.HANDED_OVER);
  }

  private static void everyScript(SwapWorld world, Delivery delivery, UpgradeStep end) {
    FaultyDisk settled = new FaultyDisk();
    world.settle(world.machine(settled, HOME, Optional.of(world.key(1))));
    List<List<Command>> orders = Deliveries.orders(said(world));
    int every = KillAnywhereTest.EVERY;
    for (int next = delivery.ordinal() % every; next < orders.size(); next += every) {
      List<Command> order = orders.get(next);
      scripts(order, delivery)
          .forEach(
              script -> {
                FaultyDisk disk = settled.copy();
                Saga saga =
                    new Saga(
                            world,
                            world.machine(disk, HOME, Optional.of(world.key(1))),
                            new ArrayList<>())
                        .alone();
                script.forEach(saga::deliver);
                for (int i = 0; i < REPETITIONS; i++) {
                  saga.deliver(new Retry(Occasion.TIME));
                  order.forEach(saga::deliver);
                }
                assertThat(saga.upgrade().step()).as("%s", script).isEqualTo(end);
                assertThat(saga.upgrade().sourceClosed()).as("%s", script).isTrue();
              });
    }
  }

  /** Returns one message of each kind, as its sender would repeat it. */
  private static List<Command> said(SwapWorld world) {
    return List.of(
        new Prepare(world.sourceId(), world.proposal),
        new Activate(world.sourceId(), world.certificate),
        new DeltaClosed(world.sourceId(), 41, SwapWorld.hash("D")),
        new ChainAdvanced(
            world.targetId(),
            ChainKind.ALPHA,
            SwapWorld.MIN_ALPHA_BLOCKS,
            SwapWorld.hash("alpha 3")),
        new ChainAdvanced(world.targetId(), ChainKind.DELTA, 1, SwapWorld.hash("delta 1")));
  }

  private static Stream<List<Command>> scripts(List<Command> order, Delivery delivery) {
    return switch (delivery) {
      case ONCE -> Stream.of(order);
      case TWICE -> Stream.of(order.stream().flatMap(c -> Stream.of(c, c)).toList());
      case ONE_LOST ->
          order.stream().map(lost -> order.stream().filter(c -> !c.equals(lost)).toList());
    };
  }
}
