package org.alphadelta.operator.recovery;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.client.RemoteProofs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;

/**
 * The source chains of an upgrade whose Delta still lacks its closing block. That block may need
 * this validator's vote, and the new Delta waits for it, so a recovery must not disable signing on
 * that Delta. It does so on Alpha, where a validator that stayed at first may have signed any
 * number of blocks after the split.
 */
record UnclosedSource(GenesisPair pair, CommitteeChange alphaSplit, ChainTip delta) {
  /**
   * Asks a node about the source of a verified certificate.
   *
   * @return empty if the node lacks those chains, or if their Delta has closed or has none of the
   *     keys
   */
  static Optional<UnclosedSource> fetch(
      RemoteProofs node, UpgradeCertificate upgrade, List<PublicKey> keys) {
    GenesisPairId id = UpgradeCertificates.source(upgrade);
    return RemoteGenesis.fetchEarlierPair(node.node(), id.network(), id.generation())
        .filter(pair -> pair.id().equals(id))
        .flatMap(
            pair ->
                fetchOpenDeltaTip(node.forPredecessor(pair), keys)
                    .map(delta -> new UnclosedSource(pair, splitOf(upgrade), delta)));
  }

  static CommitteeChange splitOf(UpgradeCertificate upgrade) {
    return new CommitteeChange(upgrade.activation(), upgrade.commit(), upgrade.stayers());
  }

  private static Optional<ChainTip> fetchOpenDeltaTip(RemoteProofs source, List<PublicKey> keys) {
    ProvenEntry latest = source.fetchProvenAccountAllowingLag(ChainKind.DELTA, keys.getFirst());
    if (latest.split().isPresent() || latest.header().flatMap(Header::upgrade).isPresent()) {
      return Optional.empty();
    }
    Committee next = latest.trust().committee(latest.height() + 1, Optional.empty());
    return keys.stream()
        .filter(next::contains)
        .findFirst()
        .map(
            key ->
                new ChainTip(
                    latest.trust().chain(),
                    latest.height(),
                    ChainTip.isNeededForQuorum(key, next),
                    false,
                    source.findLastCommitteeChange(latest)));
  }
}
