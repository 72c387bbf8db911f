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
 * The archive nodes that the supervisors start after a handover to mainnet. All run on one host, so
 * each gets its own ports.
 */
final class Archives {
  private final Map<String, Participant> ofNode = new HashMap<>();

  /**
   * Returns the home in which the mainnet build keeps the chains and journal of earlier networks.
   */
  static Path home(Participant node) {
    return new HomeLayout(node.home()).archive().home();
  }

  /**
   * Returns the archive node that belongs to a validator node. Its ports stay the same across
   * restarts.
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
