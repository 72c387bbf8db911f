package org.alphadelta.testnet;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.Pacemaker;
import org.alphadelta.harness.Participant;

/**
 * Controls block production before the upgrade, so that the voting period cannot end before all
 * votes are cast.
 *
 * <p>The chains are configured to produce an empty block only every ten seconds. This class makes
 * them run faster by sending transfers, each of which triggers a block. While the validators vote,
 * it sends no transfers to Alpha. The voting period, which is counted in Alpha blocks, can then
 * last minutes. This class does nothing unless {@link Plan#isPaced} is true.
 */
final class SourcePace implements AutoCloseable {
  private static final Duration DELTA_PAUSE = Duration.ofSeconds(1);

  private Optional<Pacemaker> alpha = Optional.empty();
  private Optional<Pacemaker> delta = Optional.empty();

  void start(Plan plan, BootstrappedNetwork network) {
    if (plan.isPaced()) {
      List<NodeHttpClient> nodes = network.founders().stream().map(Participant::node).toList();
      GenesisPairId pair = network.first().id();
      Duration pause = Duration.ofMillis(plan.numbers().blockInterval(nodes.size()));
      alpha = Optional.of(Pacemaker.start(pair.chain(ChainKind.ALPHA), nodes, pause));
      delta = Optional.of(Pacemaker.start(pair.chain(ChainKind.DELTA), nodes, DELTA_PAUSE));
      delta.get().runTo(Long.MAX_VALUE);
      resume();
    }
  }

  void hold() {
    alpha.ifPresent(pacemaker -> pacemaker.runTo(0));
  }

  void resume() {
    alpha.ifPresent(pacemaker -> pacemaker.runTo(Long.MAX_VALUE));
  }

  /**
   * Sends transfers to trigger Alpha blocks until the chain reaches {@code height}, and then stops
   * sending.
   */
  void holdAt(long height) {
    alpha.ifPresent(pacemaker -> pacemaker.advanceTo(height));
  }

  @Override
  public void close() {
    alpha.ifPresent(Pacemaker::close);
    delta.ifPresent(Pacemaker::close);
  }
}
