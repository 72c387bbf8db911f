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
 * The archives that supervisors start after a handover. On one host each needs ports of its own.
 */
final class Archives {
  private final Map<String, Participant> ofNode = new HashMap<>();

  /** The home in which the mainnet build leaves the chains and the journal of earlier networks. */
  static Path home(Participant node) {
    return new HomeLayout(node.home()).archive().home();
  }

  /** The same one at every start of a node. */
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
