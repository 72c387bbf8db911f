package org.alphadelta.chaos.attack;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.behavior.Chain;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.behavior.Sightings;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Signs on the source chains above the last height of a validator that leaves them. It begins with
 * its precommit for the activation block, because the connections may close right after that block.
 */
final class LateStop extends Attack {
  /** For each source chain that the node has left, the last height that it has signed there. */
  private final Map<ChainName, Long> signed = new EnumMap<>(ChainName.class);

  private final Set<String> warned = new HashSet<>();

  LateStop() {
    super(
        "late-stop",
        "Goes on voting and proposing on the old chains after the upgrade has taken it off them.",
        "Its signatures count in no certificate there, and the validators that stay record them as evidence.",
        CatalogEntry.ON_NODES,
        Need.MEMBER,
        Need.UPGRADE,
        Need.YES_VOTE);
  }

  @Override
  public void sending(Message message, Context context) {
    Optional<Long> activation = findActivationHeight(message);
    if (activation.isPresent() && warned.add(message.chain().name() + message.peer())) {
      signed.merge(message.chain().name(), activation.get() + 1, Math::max);
      Chain old = message.chain();
      sendVotesAndProposal(
          old, old.forger(), List.of(message.peer()), activation.get() + 1, Forger.wrongHash());
    } else if (message.hasChain() && message.chain().name().kind() == ChainKind.DELTA) {
      // The old Delta closes a little later than the old Alpha.
      for (ChainKind kind : ChainKind.values()) {
        ChainName.of(message.chain().name().pair(), kind)
            .previous()
            .flatMap(context::chain)
            .ifPresent(old -> signed.putIfAbsent(old.name(), old.height()));
      }
    }
  }

  /** Returns the activation height if the node precommits or announces the activation block. */
  private static Optional<Long> findActivationHeight(Message message) {
    if (!message.hasChain() || message.chain().name().kind() != ChainKind.ALPHA) {
      return Optional.empty();
    }
    Sightings seen = message.chain().seen();
    Optional<Block> block =
        message.content() instanceof PeerMessage.ChainStatus status
            ? seen.block(status.height(), status.head())
            : message
                .vote()
                .filter(vote -> vote.type() == VoteType.PRECOMMIT)
                .flatMap(vote -> vote.value().flatMap(value -> seen.block(vote.height(), value)));
    return block.filter(last -> last.header().upgrade().isPresent()).map(Block::height);
  }

  /** Follows the validators that stay, and votes for their blocks where it sees them. */
  @Override
  public void receiving(Message message, Context context) {
    if (!message.hasChain() || !signed.containsKey(message.chain().name())) {
      return;
    }
    Chain chain = message.chain();
    long height =
        message.content() instanceof PeerMessage.ChainStatus status
            ? status.height() + 1
            : message.proposal().map(BlockProposal::height).orElse(0L);
    if (height > signed.getOrDefault(chain.name(), 0L)) {
      signed.put(chain.name(), height);
      Hash value = message.proposal().map(BlockProposal::value).orElse(Forger.wrongHash());
      sendVotesAndProposal(chain, chain.forger(), chain.peers(), height, value);
    }
  }

  static void sendVotesAndProposal(
      Chain chain, Forger forger, List<String> peers, long height, Hash value) {
    BlockProposal proposal = new BlockProposal(height, 0, value, Optional.empty(), forger.key());
    for (ConsensusMessage late :
        List.of(
            forger.vote(VoteType.PREVOTE, height, 0, Optional.of(value)),
            forger.vote(VoteType.PRECOMMIT, height, 0, Optional.of(value)),
            forger.sign(proposal, Optional.empty(), Optional.empty()))) {
      List.copyOf(peers).forEach(peer -> chain.send(peer, late));
    }
  }
}
