package org.alphadelta.testnet;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Ports;
import org.alphadelta.store.disk.HomeLayout;

/**
 * The archive nodes of a test run. After a validator has upgraded to mainnet, its supervisor script
 * starts an archive node that serves the old chains. All archive nodes run on one host, so each
 * gets its own ports.
 */
final class Archives {
  private final Map<String, Participant> ofNode = new HashMap<>();

  /**
   * Returns the directory to which the mainnet build moves a node's chains and journal from before
   * the upgrade to mainnet.
   */
  static Path home(Participant node) {
    return new HomeLayout(node.home()).archive().home();
  }

  /**
   * Returns the archive node that serves the old chains of {@code node} after the upgrade to
   * mainnet. The archive node keeps its ports across restarts.
   */
  Participant of(Participant node) {
    return ofNode.computeIfAbsent(
        node.name(),
        name -> {
          List<Integer> ports = Ports.free(2, node.p2pPort());
          return Participant.of(
              name + "-archive",
              node.network(),
              Optional.empty(),
              home(node),
              ports.getFirst(),
              ports.getLast(),
              "");
        });
  }
}
