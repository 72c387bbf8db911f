package org.alphadelta.chaos.attack;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.behavior.Chain;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Acts before the activation height as if the upgrade had taken effect. A peer disconnects a node
 * that sends another chain's signature, so the attacker lies to one peer every few heights.
 */
final class EarlySwap extends Attack {
  private static final int HEIGHTS_BETWEEN_LIES = 3;

  /** The peers that were shown a forged certificate. They would ask again on each connection. */
  private final Set<String> shown = new HashSet<>();

  private long lastHeight = -HEIGHTS_BETWEEN_LIES;
  private int lies;

  EarlySwap() {
    super(
        "early-swap",
        "Announces before the activation height that the upgrade takes effect now, signs for the new Alpha, and offers a forged upgrade certificate.",
        "No honest node leaves the old chains or starts the new ones before the activation block is final.",
        CatalogEntry.ON_NODES,
        Need.MEMBER,
        Need.UPGRADE);
  }

  @Override
  public void sending(Message message, Context context) {
    PairName pair = context.pair();
    long height = context.chain(ChainName.of(pair, ChainKind.ALPHA)).map(Chain::height).orElse(0L);
    if (height == 0 || message.transmission().pair() != pair || !isUpgradePending(context)) {
      return;
    }
    if (message.content() instanceof GenesisMessage.Certificates
        && shown.add(pair + message.peer())) {
      GenesisPair source = context.host().genesis(pair).orElseThrow();
      List<Signer> alone = List.of(context.host().signer());
      UpgradeCertificate forged =
          Forgeries.upgradeCertificate(source, targetGenesis(context), height, alone);
      message.replace(new GenesisMessage.Certificates(List.of(forged)));
    } else if (message.vote().isPresent()
        && Math.abs(height - lastHeight) >= HEIGHTS_BETWEEN_LIES) {
      List<String> peers = context.host().peers(context.pair());
      if (!peers.isEmpty()) {
        lastHeight = height;
        sendEarlyAnnouncementAndPrecommits(context, peers.get(lies++ % peers.size()), height);
      }
    }
  }

  /** An upgrade is pending from the creation of its genesis until this node moves. */
  private static boolean isUpgradePending(Context context) {
    return context.pair().next().flatMap(context.host()::genesis).isPresent();
  }

  private static void sendEarlyAnnouncementAndPrecommits(
      Context context, String peer, long height) {
    Signer signer = context.host().signer();
    Genesis genesis = targetGenesis(context).alpha();
    Block first =
        Forgeries.emptyBlockOnGenesis(
            genesis, 1, genesis.header().stateRoot(), signer.publicKey(), Optional.empty());
    Forger forger = new Forger(genesis.header().chain(), signer);
    PeerMessage announcement = new PeerMessage.UpgradeScheduled(height);
    sendAndRecordLie(
        context, peer, context.pair(), announcement, "announces the upgrade for height " + height);
    for (long at : List.of(1L, height)) {
      ConsensusMessage vote = forger.vote(VoteType.PRECOMMIT, at, 0, Optional.of(first.hash()));
      PeerMessage frame = new PeerMessage.ConsensusFrame(ChainKind.ALPHA, vote);
      sendAndRecordLie(
          context,
          peer,
          context.pair(),
          frame,
          "signs for the new Alpha before the activation height");
    }
  }

  private static GenesisPair targetGenesis(Context context) {
    return context.pair().next().flatMap(context.host()::genesis).orElseThrow();
  }
}
