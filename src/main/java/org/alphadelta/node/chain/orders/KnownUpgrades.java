package org.alphadelta.node.chain.orders;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Predecessor;
import org.alphadelta.storage.chain.ChainDirectory;

/**
 * Finds the upgrades that an order may cross, in the home's genesis files and certificates. It
 * reads them once for each running chain. Not thread-safe.
 */
final class KnownUpgrades {
  private final NodeEnvironment node;
  private final Map<ChainId, List<GenesisHeader>> headers = new HashMap<>();

  KnownUpgrades(NodeEnvironment node) {
    this.node = node;
  }

  /**
   * Returns the {@link Predecessor#upgrades} from a genesis to the running chain, or empty if a
   * transfer for that genesis must not be signed for it. A height means nothing on a later chain.
   */
  Optional<List<GenesisHeader>> findWay(Hash genesis, TransferPublic terms, ChainId running) {
    if (genesis.equals(running.genesis())) {
      return Optional.of(List.of());
    }
    return terms.lastValidHeight() == 0
        ? Predecessor.findUpgrades(
            headers.computeIfAbsent(running, any -> readHeaders()), genesis, running)
        : Optional.empty();
  }

  private List<GenesisHeader> readHeaders() {
    return Stream.concat(
            ChainDirectory.readAllPairs(node.disk(), node.home()).stream()
                .flatMap(pair -> Stream.of(pair.alpha().header(), pair.delta().header())),
            node.trust().get().undisputedCertificates().stream().map(UpgradeCertificate::source))
        .toList();
  }
}
