package org.alphadelta.chaos.behavior;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ValueResponse;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.VoteMessage;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.ledger.block.Block;

/**
 * The proposals, blocks and prevotes of one chain that a Byzantine node has sent or received, for
 * the last few heights. Signatures are not verified. Instead, only the messages that their signer
 * sent itself are kept.
 */
public final class Sightings {
  private static final int HEIGHTS_BEHIND = 2;
  private static final int HEIGHTS_AHEAD = 2;

  /** The limit on the proposals, and on the prevotes, of one height. */
  private static final int MAX_PER_HEIGHT = 1_024;

  private static final class AtHeight {
    final Set<BlockProposal> proposals = new LinkedHashSet<>();
    final Map<Vote, Signature> prevotes = new LinkedHashMap<>();
    final Map<Hash, Bytes> bodies = new HashMap<>();
    final Map<Hash, Optional<Block>> blocks = new HashMap<>();
  }

  private static final AtHeight NOTHING = new AtHeight();

  private final SortedMap<Long, AtHeight> heights = new TreeMap<>();

  Sightings() {}

  void add(ConsensusMessage message, PublicKey sender, long current) {
    heights.headMap(current - HEIGHTS_BEHIND).clear();
    if (message.height() < current - HEIGHTS_BEHIND || message.height() > current + HEIGHTS_AHEAD) {
      return;
    }
    AtHeight at = heights.computeIfAbsent(message.height(), any -> new AtHeight());
    if (message instanceof ProposalMessage(SignedProposal signed, Optional<Bytes> body)
        && signed.proposal().proposer().equals(sender)
        && at.proposals.size() < MAX_PER_HEIGHT) {
      at.proposals.add(signed.proposal());
      body.ifPresent(bytes -> at.bodies.putIfAbsent(signed.proposal().value(), bytes));
    } else if (message instanceof VoteMessage(SignedVote(Vote vote, Signature signature))
        && vote.type() == VoteType.PREVOTE
        && vote.validator().equals(sender)
        && at.prevotes.size() < MAX_PER_HEIGHT) {
      at.prevotes.putIfAbsent(vote, signature);
    } else if (message instanceof ValueResponse response && at.bodies.size() < MAX_PER_HEIGHT) {
      at.bodies.putIfAbsent(response.value(), response.body());
    }
  }

  /** Returns the proposals of a height, in the order in which they were seen. */
  public List<BlockProposal> proposals(long height) {
    return List.copyOf(atHeight(height).proposals);
  }

  public List<BlockProposal> proposals(long height, int round) {
    return atHeight(height).proposals.stream()
        .filter(proposal -> proposal.round() == round)
        .toList();
  }

  public Optional<Block> block(long height, Hash hash) {
    AtHeight at = atHeight(height);
    return Optional.ofNullable(at.bodies.get(hash))
        .flatMap(
            body -> at.blocks.computeIfAbsent(hash, any -> Block.CODEC.decode(body).toOptional()))
        .filter(block -> block.height() == height);
  }

  /** Returns the signatures of the prevotes for a block in one round. */
  public List<VoteSignature> prevotes(long height, int round, Hash value) {
    return atHeight(height).prevotes.entrySet().stream()
        .filter(e -> e.getKey().round() == round && e.getKey().value().equals(Optional.of(value)))
        .map(e -> new VoteSignature(e.getKey().validator(), e.getValue()))
        .toList();
  }

  private AtHeight atHeight(long height) {
    return heights.getOrDefault(height, NOTHING);
  }
}
