package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.TestProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.ParameterStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a node carries out the upgrade actor's instructions, from devnet to testnet. */
@Tag("slow")
class UpgradeOrdersTest {
  private static final GenesisPair OLD = Pairs.first(NetworkId.DEVNET, Actors.committee(1, 0));
  private static final GenesisPair NEW = Pairs.successor(OLD, 1, 1000);

  @TempDir private Path directory;
  private SteeredNode node;

  @BeforeEach
  void start() throws IOException {
    node = new SteeredNode(directory, List.of(OLD, NEW), new FileDisk(), why -> {});
  }

  @AfterEach
  void end() {
    node.close();
  }

  @Test
  void acceptsRepeatedCommandsInAnyOrder() {
    assertThat(node.status().network()).isEqualTo(NetworkId.DEVNET);
    List<UpgradeProtocol.Notification> orders =
        List.of(
            new UpgradeProtocol.StartDelta(NEW.id()),
            new UpgradeProtocol.StartAlpha(NEW, Optional.empty()),
            new UpgradeProtocol.RetireSource(OLD.id(), 1_000));
    orders.forEach(node::order);
    orders.forEach(node::order);
    await()
        .atMost(ActorSystemRun.PATIENCE)
        .until(() -> node.running().equals(Optional.of(NEW.id())));
    await()
        .atMost(ActorSystemRun.PATIENCE)
        .until(
            () -> {
              node.order(new UpgradeProtocol.StartDelta(NEW.id()));
              return node.status().chains().stream()
                  .anyMatch(c -> c.pair().equals(NEW.id()) && c.kind() == ChainKind.DELTA);
            });
    assertThat(node.status().network()).isEqualTo(NetworkId.TESTNET);
    assertThat(node.network()).contains(NetworkId.TESTNET);
  }

  @Test
  void isNotHealthyWithOnlyItsAlpha() {
    node.order(new UpgradeProtocol.StartAlpha(NEW, Optional.empty()));

    await()
        .atMost(ActorSystemRun.PATIENCE)
        .untilAsserted(
            () ->
                assertThat(node.status().assessment().headline())
                    .isEqualTo("this node opens Delta"));
  }

  @Test
  void retriesTheUpgradeAfterFetchingAParameterFile() {
    Bytes file = Bytes.utf8("parameters");
    node.order(new UpgradeProtocol.FetchParameters(Cid.ofContent(file)));
    new ParameterStore(new FileDisk(), new HomeLayout(directory)).write(file);
    node.order(new UpgradeProtocol.FetchParameters(Cid.ofContent(file)));
    hears(new UpgradeProtocol.Retry(Occasion.PARAMETERS));
  }

  @Test
  void operatorCanRetryAnExistingUpgrade() {
    assertThat(retry()).isInstanceOf(CommandResult.Refused.class);
    node.order(
        new UpgradeProtocol.Progress(
            OLD.alpha().hash(),
            UpgradeStep.ACTIVATED,
            Optional.of(NEW.id()),
            Optional.of(Rejection.of("parameters-missing", "no file")),
            "Blocked.",
            List.of()));
    assertThat(node.status().phase()).isEqualTo(NodePhase.BLOCKED);
    assertThat(retry()).isEqualTo(new CommandResult.Accepted(OLD.alpha().hash()));
    hears(new UpgradeProtocol.Retry(Occasion.OPERATOR));
    node.order(new UpgradeProtocol.NoUpgrade());
    assertThat(node.status().upgrade()).isEmpty();
  }

  private CommandResult retry() {
    TestProbe<CommandResult> answer = node.kit.createTestProbe();
    node.guardian.tell(
        new Node.Asked(new NodeQueries.RetryUpgrade(RequestDeadline.NEVER, answer.getRef())));
    return answer.receiveMessage();
  }

  private void hears(UpgradeProtocol.Command expected) {
    ActorSystemRun.awaitMessage(node.told, expected::equals);
  }
}
