package org.alphadelta.recovery;

import static com.google.common.base.Strings.lenientFormat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.client.NodeHttpClient;
import org.alphadelta.client.RemoteGenesis;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.FollowPolicy;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.PairStatus;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.governance.Progression;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.genesis.CertificateStore;
import org.alphadelta.store.genesis.ParameterStore;
import org.alphadelta.store.signing.Recovery;

/**
 * Leads a node from the chains of its backup to those on which its validator is recovered. Its
 * peers may be of no help: a sentry of mainnet refuses a node that still runs testnet.
 *
 * @param nodes the untrusted nodes that the operator has named
 */
record WayForward(CertifiedHeights heights, List<URI> nodes) {
  /**
   * Gives a home the certificates and parameter files of the upgrades that it has missed, and
   * returns what its operator should know.
   */
  List<String> storeMissedUpgrades(HomeLayout home, FollowPolicy followPolicy, Recovery recovery) {
    if (followPolicy.current().isEmpty()) {
      return describeManualSteps();
    }
    List<String> notes = new ArrayList<>();
    List<UpgradeCertificate> missed =
        heights.upgrades().stream()
            .filter(
                one -> followPolicy.statusOf(UpgradeCertificates.source(one)) != PairStatus.LEFT)
            .toList();
    for (UpgradeCertificate upgrade : missed) {
      GenesisPairId target = UpgradeCertificates.successor(upgrade.terms());
      Optional<GenesisPair> genesis = findGenesis(target);
      if (genesis.isEmpty()) {
        notes.add(
            "no named node has the genesis of "
                + target
                + ", through which this node must pass. If its peers lack it too, see docs/runbooks/restore.md#votes-and-upgrades-since-the-backup.");
      }
      ParameterStore files = new ParameterStore(new FileDisk(), home);
      for (ChainKind kind : ChainKind.values()) {
        genesis.ifPresent(pair -> files.write(pair.of(kind).parameters().canonical()));
      }
      new CertificateStore(new FileDisk(), home).save(upgrade);
    }
    if (!missed.stream()
        .allMatch(
            one ->
                followPolicy.mustUpgradeIfSigningBarred(one)
                    && recovery.isBarred(UpgradeCertificates.source(one).chain(ChainKind.DELTA)))) {
      notes.addAll(describeManualSteps());
    } else if (!missed.isEmpty()) {
      notes.add(
          lenientFormat(
              "this home is still on %s. Once started, the node moves to %s by itself, even if no peer has the old blocks.%s",
              followPolicy.current().get(),
              heights.pair().id(),
              isMainnetHandover()
                  ? " It then exits with code 20, and the mainnet build continues."
                  : ""));
    }
    return notes;
  }

  /** Returns the advice for a node that may not get to the recovered chains by itself. */
  List<String> describeManualSteps() {
    if (heights.upgrades().isEmpty()) {
      return List.of();
    }
    return List.of(
        lenientFormat(
            "if this validator's node starts on earlier chains and stays there, run 'adn upgrade follow --node %s%s' on it. In a cluster, that is the machine that holds the seat.",
            heights.firstUsableNode(),
            isMainnetHandover() && heights.alphaSplitIfDeltaOpen().isEmpty()
                ? " --skip-closing"
                : ""));
  }

  private boolean isMainnetHandover() {
    return Progression.isNeverUpgraded(heights.pair().id().network());
  }

  private Optional<GenesisPair> findGenesis(GenesisPairId id) {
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
