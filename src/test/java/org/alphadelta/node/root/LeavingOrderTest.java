package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.Deliveries;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests a whole node with a disk that can be slowed. The test plays the upgrade actor, which was
 * activated by a certificate long before the chain reaches the activation height.
 */
@Tag("slow")
class LeavingOrderTest {
  private static final long LAST = 1_000;
  private static final GenesisPair OLD = Pairs.testnet(1);
  private static final GenesisPair NEW = Pairs.successor(OLD, 1, 1000);

  @TempDir private Path directory;
  private final CountDownLatch written = new CountDownLatch(1);
  private final List<Optional<Long>> marksAtStop = Collections.synchronizedList(new ArrayList<>());
  private volatile boolean slow;
  private SteeredNode node;

  @BeforeEach
  void start() throws IOException {
    node =
        new SteeredNode(
            directory, List.of(OLD, NEW), slowDisk(new HomeLayout(directory)), this::stopped);
  }

  @AfterEach
  void end() {
    written.countDown();
    node.close();
  }

  @Test
  void noNewPairRunsAndNoOtherBuildTakesOverBeforeTheMarkIsDurable() {
    slow = true;
    node.order(new UpgradeProtocol.RetireSource(OLD.id(), LAST));
    node.order(new UpgradeProtocol.StartAlpha(NEW, Optional.empty()));
    node.order(new UpgradeProtocol.HandOver(Sha256.tagged("proposal")));
    assertThat(node.running()).contains(OLD.id());
    assertThat(marksAtStop).isEmpty();
    written.countDown();
    await()
        .atMost(ActorSystemRun.PATIENCE)
        .until(() -> node.running().equals(Optional.of(NEW.id())));
    await().atMost(ActorSystemRun.PATIENCE).until(() -> !marksAtStop.isEmpty());
    assertThat(marksAtStop).containsExactly(Optional.of(LAST));
  }

  @Test
  void theOldChainsAreServedForAWhileAfterAHandover() {
    node.order(new UpgradeProtocol.HandOver(Sha256.tagged("proposal")));
    assertThat(node.running()).contains(OLD.id());
    assertThat(marksAtStop).isEmpty();
    await().atMost(ActorSystemRun.PATIENCE).until(() -> !marksAtStop.isEmpty());
  }

  @ParameterizedTest
  @MethodSource(Deliveries.OF_THREE)
  void leavesOldAlphaAndOpensBothNewChainsInAnyCommandOrder(List<Integer> script) {
    List<UpgradeProtocol.Notification> orders =
        List.of(
            new UpgradeProtocol.RetireSource(OLD.id(), LAST),
            new UpgradeProtocol.StartAlpha(NEW, Optional.empty()),
            new UpgradeProtocol.StartDelta(NEW.id()));

    script.stream().map(orders::get).forEach(node::order);

    await()
        .atMost(ActorSystemRun.PATIENCE)
        .untilAsserted(
            () -> {
              orders.forEach(node::order); // as the upgrade does until it sees their effect
              assertThat(node.running()).contains(NEW.id());
              assertThat(new HomeLayout(directory).blocks(NEW.id(), ChainKind.DELTA)).isDirectory();
              assertThat(
                      node.signState(OLD.id(), ChainKind.ALPHA)
                          .load()
                          .flatMap(SignRecord::lastHeight))
                  .contains(LAST);
            });
    assertThat(marksAtStop).isEmpty();
  }

  private void stopped(Stop why) {
    try {
      marksAtStop.add(
          node.signState(OLD.id(), ChainKind.ALPHA).load().flatMap(SignRecord::lastHeight));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a disk that, while slowed, does not sync the old Alpha's signing state. */
  private Disk slowDisk(HomeLayout home) {
    Path held =
        home.signState(
            OLD.id().chain(ChainKind.ALPHA), new ValidatorId(SteeredNode.SELF.publicKey()));
    return InterceptedDisk.of(
        new FileDisk(),
        (operation, file) -> {
          if (slow && operation.equals("sync") && file.equals(held)) {
            awaitWritten();
          }
        });
  }

  private void awaitWritten() {
    try {
      written.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
