package org.alphadelta.signer.client;

import java.io.ByteArrayOutputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.signer.ChainList;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.MissedUpgrade;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerMessage;

/**
 * Fetches the {@link MissedUpgrade}s from the signer. Peers may be of no help to a machine that was
 * down, because mainnet nodes refuse it. Each call blocks until the signer has answered.
 */
record UpgradeFetcher(SignerSession session, SignerChannels channels) {

  /** Publishes the upgrades that lead beyond the home's newest pair. Each is downloaded once. */
  void publishMissedUpgrades(FileMessage.Inventory inventory, Optional<GenesisPairId> newest) {
    List<ChainId> stored =
        inventory.served().stream().filter(chain -> !inventory.lacking().contains(chain)).toList();
    channels.setMissedUpgrades(
        inventory.served().stream()
            .filter(source -> source.kind() == ChainKind.ALPHA)
            .filter(
                source ->
                    newest.stream()
                        .noneMatch(own -> own.chain(ChainKind.ALPHA).isLaterThan(source)))
            .filter(source -> stored.stream().anyMatch(chain -> chain.isLaterThan(source)))
            .flatMap(source -> findDownloaded(source).or(() -> download(source)).stream())
            .filter(one -> new ChainList(stored).has(one.target().id()))
            .map(one -> new MissedUpgrade(one.certificate(), one.target(), isSourceClosed(one)))
            .sorted(Comparator.comparing(one -> one.target().id(), GenesisPairId.BY_SUCCESSION))
            .toList());
  }

  private Optional<MissedUpgrade> findDownloaded(ChainId source) {
    return channels.missedUpgrades().stream()
        .filter(one -> one.certificate().source().chain().equals(source))
        .findFirst();
  }

  private Optional<MissedUpgrade> download(ChainId source) {
    return UpgradeCertificate.CODEC
        .decode(fetchFile(true, source.genesis()))
        .toOptional()
        .flatMap(
            certificate ->
                fetchPair(UpgradeCertificates.successor(certificate.terms()))
                    .map(target -> new MissedUpgrade(certificate, target, false)));
  }

  /** Mainnet has a block only if its validators have seen the closing block. */
  private boolean isSourceClosed(MissedUpgrade upgrade) {
    GenesisPairId target = upgrade.target().id();
    return upgrade.isSourceClosed()
        || fetchDecisions(UpgradeCertificates.source(upgrade.certificate()).chain(ChainKind.DELTA))
            .hasLeft()
        || (Progression.isNeverUpgraded(target.network())
            && fetchDecisions(target.chain(ChainKind.ALPHA)).finalHeight() > 0);
  }

  private SignerMessage.Decisions fetchDecisions(ChainId chain) {
    return channels.fetchDecisions(chain, List.of()).join();
  }

  private Optional<GenesisPair> fetchPair(GenesisPairId id) {
    return fetchGenesis(id.alpha())
        .flatMap(alpha -> fetchGenesis(id.delta()).map(delta -> new GenesisPair(alpha, delta)));
  }

  private Optional<Genesis> fetchGenesis(Hash hash) {
    return Genesis.CODEC
        .decode(fetchFile(false, hash))
        .toOptional()
        .filter(genesis -> genesis.hash().equals(hash) && genesis.parametersMatchHeader());
  }

  private Bytes fetchFile(boolean isCertificate, Hash genesis) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    for (int at = 0; at < FileMessage.MAX_FILE_BYTES; at += FileMessage.PIECE_BYTES) {
      if (!(session.ask(new FileMessage.Fetch(isCertificate, genesis, at)).join()
          instanceof FileMessage.Piece piece)) {
        throw SignerSession.notConnectedError();
      }
      file.writeBytes(piece.content().toArray());
      if (piece.isLast()) {
        break;
      }
    }
    return Bytes.of(file.toByteArray());
  }
}
