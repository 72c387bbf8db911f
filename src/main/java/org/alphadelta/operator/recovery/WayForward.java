package org.alphadelta.operator.recovery;

import static com.google.common.base.Strings.lenientFormat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.PairStatus;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisCache;
import org.alphadelta.storage.genesis.ParameterStore;
import org.alphadelta.storage.signing.Recovery;

/**
 * Leads a node from an empty home, or from the chains of its backup, to the chains on which its
 * validator is recovered. Its peers may be of no help: a node of mainnet refuses one that runs
 * testnet, or that has only testnet's pin file.
 */
final class WayForward {
  /** An upgrade that the home has yet to pass, with its genesis if a named node has that. */
  private record Missed(UpgradeCertificate upgrade, Optional<GenesisPair> genesis) {}

  private final CertifiedHeights heights;
  private final FollowPolicy policy;
  private final List<Missed> missed;

  /**
   * Fetches what the home lacks from the untrusted {@code nodes}, and writes nothing.
   *
   * @param policy the policy with which the node will start
   */
  WayForward(CertifiedHeights heights, List<URI> nodes, FollowPolicy policy) {
    this.heights = heights;
    this.policy = policy;
    this.missed =
        heights.upgrades().stream()
            .filter(this::isAheadOfHome)
            .map(one -> new Missed(one, findGenesis(nodes, one)))
            .toList();
  }

  private boolean isAheadOfHome(UpgradeCertificate upgrade) {
    return policy.current().isPresent()
        && policy.statusOf(UpgradeCertificates.source(upgrade)) != PairStatus.LEFT;
  }

  /** Returns whether {@link #store} makes an empty home with an earlier pin file a mainnet home. */
  private boolean movesHomeToMainnet() {
    return policy.current().isEmpty() && isMainnetAfterUpgrade();
  }

  /** Returns what the operator should know before confirming. */
  List<String> describe(Recovery recovery) {
    List<String> notes = new ArrayList<>();
    for (Missed one : missed) {
      if (one.genesis().isEmpty()) {
        notes.add(
            "no named node has the genesis of "
                + UpgradeCertificates.successor(one.upgrade().terms())
                + ", through which this node must pass. If its peers lack it too, see docs/runbooks/restore.md#votes-and-upgrades-since-the-backup.");
      }
    }
    if (movesHomeToMainnet()) {
      notes.add(
          lenientFormat(
              "this home will run %s, to which upgrade certificates lead from its pin file. Start it with the mainnet build. The pin file and the configuration stay as they are.",
              heights.pair().id()));
    } else if (heights.findPendingHandover().isPresent()) {
      notes.add(
          "start this home with the network-upgrades build. The node votes on the closing block of the old Delta. It then exits with code 20, and the mainnet build continues.");
    } else if (policy.current().isEmpty()
        || !missed.stream().allMatch(one -> isPassedUnaided(one.upgrade(), recovery))) {
      notes.addAll(describeManualSteps(heights));
    } else if (!missed.isEmpty()) {
      notes.add(
          lenientFormat(
              "this home is still on %s. Once started, the node moves to %s by itself, even if no peer has the old blocks.%s",
              policy.current().get(),
              heights.pair().id(),
              isMainnetAfterUpgrade()
                  ? " It then exits with code 20, and the mainnet build continues."
                  : ""));
    }
    return notes;
  }

  private boolean isPassedUnaided(UpgradeCertificate upgrade, Recovery recovery) {
    return policy.mustUpgradeIfSigningDisabled(upgrade)
        && recovery.disablesSigningOn(UpgradeCertificates.source(upgrade).chain(ChainKind.DELTA));
  }

  /** Returns the advice for a node that may not get to the recovered chains by itself. */
  static List<String> describeManualSteps(CertifiedHeights heights) {
    if (heights.upgrades().isEmpty()) {
      return List.of();
    }
    return List.of(
        lenientFormat(
            "if this validator's node starts on earlier chains and stays there, run 'adn upgrade follow --node %s' on it.",
            heights.firstUsableNode()));
  }

  private boolean isMainnetAfterUpgrade() {
    return Progression.isNeverUpgraded(heights.pair().id().network())
        && !heights.upgrades().isEmpty();
  }

  /**
   * Writes what the home needs. Call it before the watermarks are stored, so that a crash leaves a
   * home that asks for the recovery again. It can be repeated.
   */
  void store(Disk disk, HomeLayout home) {
    ParameterStore files = new ParameterStore(disk, home);
    CertificateStore certificates = new CertificateStore(disk, home);
    heights.upgrades().forEach(certificates::save);
    heights.findPendingHandover().ifPresent(certificates::save);
    for (Missed one : missed) {
      for (ChainKind kind : ChainKind.values()) {
        one.genesis().ifPresent(pair -> files.write(pair.of(kind).parameters().canonical()));
      }
    }
    GenesisCache cache = new GenesisCache(disk, home, cached -> Optional.empty());
    if (movesHomeToMainnet()) {
      MainnetHandover.moveEmptyHome(disk, home, heights.pair());
    } else if (!disk.exists(home.genesisCache())) {
      // The home could not join new chains that still lack this governor's attestation.
      heights
          .genesisForEmptyHome()
          .ifPresent(pair -> cache.write(new CachedGenesis(pair, List.of())));
    }
  }

  private Optional<GenesisPair> findGenesis(List<URI> nodes, UpgradeCertificate upgrade) {
    GenesisPairId id = UpgradeCertificates.successor(upgrade.terms());
    return Optional.of(heights.pair())
        .filter(pair -> pair.id().equals(id))
        .or(() -> nodes.stream().flatMap(node -> fetchGenesis(node, id).stream()).findFirst());
  }

  private static Optional<GenesisPair> fetchGenesis(URI node, GenesisPairId id) {
    try {
      return RemoteGenesis.fetchEarlierPair(NodeHttpClient.at(node), id.network(), id.generation())
          .filter(pair -> pair.id().equals(id));
    } catch (OperatorError failure) {
      return Optional.empty(); // the next node may have it
    }
  }
}
