package org.alphadelta.chaos.behavior;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.ledger.block.Block;

/**
 * Signs two messages for one step, and shows each side its own version. One witness on each side
 * gets another version right after its own. The first still counts, and the second is evidence.
 *
 * <p>Equivocators collude without a side channel. A proposer sends all versions of its block to its
 * accomplices. The version for side k is k milliseconds later than the original, and all
 * equivocators order the sides alike, so each knows which block to support towards which side.
 */
abstract class Equivocation extends BuiltIn {
  private final Once supported = new Once();

  private Equivocation(String description, String mustHold) {
    super(
        description,
        mustHold,
        Parameter.optional(
            "sides",
            Parameter.Type.SIDES,
            "The groups that get different versions. The default is the two halves of the honest validators."));
  }

  /** Supports each version of an accomplice's block towards its side. */
  @Override
  public void receiving(Message message, Context context) {
    if (message.proposal().isEmpty()) {
      return;
    }
    BlockProposal proposal = message.proposal().get();
    Chain chain = message.chain();
    Optional<Block> block =
        findOriginalOfEquivocatedBlocks(chain, proposal.height(), proposal.round());
    if (block.isPresent() && supported.tryMark(chain, proposal.height(), proposal.round())) {
      for (String peer : chain.peers()) {
        Hash value =
            blockForSide(block.get(), Targets.sideOf(honestPeerGroups(context, chain), peer))
                .hash();
        sendPrevoteAndPrecommit(chain, peer, proposal.height(), proposal.round(), value);
      }
    }
  }

  /**
   * Returns the honest members of the sides. The largest side comes first and gets the original.
   */
  private static List<List<String>> honestPeerGroups(Context context, Chain chain) {
    return Targets.sides(context, chain).stream()
        .map(side -> side.stream().filter(context.roster()::isHonest).sorted().toList())
        .filter(side -> !side.isEmpty())
        .sorted(
            Comparator.<List<String>>comparingInt(side -> -side.size())
                .thenComparing(List::getFirst))
        .toList();
  }

  /** Returns the original block of a round for which the proposer has signed several. */
  private static Optional<Block> findOriginalOfEquivocatedBlocks(
      Chain chain, long height, int round) {
    if (chain.committee().isEmpty()) {
      return Optional.empty(); // An upgrade has ended the chain, but keys that left may propose.
    }
    PublicKey proposer = Proposers.ROTATING.proposer(height, round, chain.committee());
    List<Block> versions =
        chain.seen().proposals(height, round).stream()
            .filter(proposal -> proposal.proposer().equals(proposer))
            .flatMap(proposal -> chain.seen().block(height, proposal.value()).stream())
            .toList();
    return versions.size() < 2
        ? Optional.empty()
        : versions.stream().min(Comparator.comparingLong(block -> block.header().timeMillis()));
  }

  private static Block blockForSide(Block original, int side) {
    return Forger.withTime(original, original.header().timeMillis() + side);
  }

  private static boolean peerGetsBothVersions(
      Context context, Message message, List<List<String>> sides, long height) {
    List<String> side =
        sides.stream()
            .filter(nodes -> nodes.contains(message.peer()))
            .findFirst()
            .orElse(List.of());
    return !side.isEmpty() && context.draws().of(height).among(side).equals(message.peer());
  }

  static final class EquivocateProposals extends Equivocation {
    EquivocateProposals() {
      super(
          "Proposes a different valid block to each side, and votes for each block towards its side.",
          "At most one of the blocks is decided, and an honest node records evidence.");
    }

    @Override
    public void sending(Message message, Context context) {
      message.block().ifPresent(block -> equivocateProposal(message, context, block));
      if (message.vote().isPresent()) {
        Vote vote = message.vote().get();
        Chain chain = message.chain();
        findOriginalOfEquivocatedBlocks(chain, vote.height(), vote.round())
            .map(
                block ->
                    blockForSide(
                        block, Targets.sideOf(honestPeerGroups(context, chain), message.peer())))
            .ifPresent(own -> message.replace(chain.forger().vote(vote, Optional.of(own.hash()))));
      }
    }

    private static void equivocateProposal(Message message, Context context, Block block) {
      Chain chain = message.chain();
      String peer = message.peer();
      int round = message.proposal().orElseThrow().round();
      List<List<String>> sides = honestPeerGroups(context, chain);
      int side = Targets.sideOf(sides, peer);
      if (side > 0) {
        message.replace(chain.forger().proposal(round, blockForSide(block, side)));
      }
      if (chain.accomplices().contains(peer)) {
        chain.send(peer, chain.forger().proposal(round, blockForSide(block, 1)));
      } else if (peerGetsBothVersions(context, message, sides, block.height())) {
        // Without its block, this proposal proves the offence but cannot win the witness's prevote.
        SignedProposal other =
            chain.forger().proposal(round, blockForSide(block, side == 0 ? 1 : 0)).proposal();
        chain.send(peer, new ProposalMessage(other, Optional.empty()));
      }
      sendPrevoteAndPrecommit(chain, peer, block.height(), round, blockForSide(block, side).hash());
    }
  }

  static final class EquivocateVotes extends Equivocation {
    /** A node keeps a block only for a round that it has reached, which takes everybody's votes. */
    private static final List<Duration> PROPOSAL_DELAYS =
        List.of(Duration.ofMillis(30), Duration.ofMillis(120));

    private final Once forked = new Once();

    EquivocateVotes() {
      super(
          "Votes for the block towards one side, and for nil or a rival block towards the other. "
              + "Equivocators that hold more than a third of the votes collude and fork the chain.",
          "Only the first vote counts, and an honest node records evidence.");
    }

    @Override
    public void sending(Message message, Context context) {
      message.vote().ifPresent(vote -> equivocateVote(message, context, vote));
      message.block().ifPresent(block -> attemptFork(message, context, block));
    }

    @Override
    public void receiving(Message message, Context context) {
      super.receiving(message, context);
      message.block().ifPresent(block -> attemptFork(message, context, block));
    }

    private static void equivocateVote(Message message, Context context, Vote vote) {
      Chain chain = message.chain();
      List<List<String>> sides = honestPeerGroups(context, chain);
      int side = Targets.sideOf(sides, message.peer());
      Optional<Block> original =
          findOriginalOfEquivocatedBlocks(chain, vote.height(), vote.round());
      Optional<Hash> first = vote.value();
      Optional<Hash> second = conflictingValue(chain, vote);
      if (original.isPresent()) {
        first = Optional.of(blockForSide(original.get(), side).hash());
        second = Optional.of(blockForSide(original.get(), side == 0 ? 1 : 0).hash());
      } else if (context.roster().isHonest(message.peer())
          && isLiedTo(context, chain, vote, side)) {
        first = second;
        second = vote.value();
      }
      message.replace(chain.forger().vote(vote, first));
      if (peerGetsBothVersions(context, message, sides, vote.height())
          || chain.accomplices().contains(message.peer())) {
        chain.send(message.peer(), chain.forger().vote(vote, second));
      }
    }

    /** All equivocators draw alike, so that their lies add up. */
    private static boolean isLiedTo(Context context, Chain chain, Vote vote, int side) {
      if (canFork(chain)) {
        // A side without these precommits would fall behind, and miss the next chance to fork.
        return side > 0 && vote.type() == VoteType.PREVOTE;
      }
      return new Draws(context.scenario().seed()).of(vote.height()).of(vote.round()).below(2)
          == side % 2;
    }

    private static boolean canFork(Chain chain) {
      int size = chain.committee().size();
      return Quorum.exceedsOneThird(size - chain.honestValidators().size(), size);
    }

    /**
     * Forks the chain where no accomplice proposes two blocks. While the first side decides the
     * round's block, the equivocators lead the other sides into a later round of their own, and
     * decide a rival block there.
     */
    private void attemptFork(Message message, Context context, Block block) {
      Chain chain = message.chain();
      int round = message.proposal().orElseThrow().round();
      List<String> plotters =
          context.scenario().rules().stream()
              .filter(rule -> rule.does().equals(name()))
              .flatMap(rule -> rule.actor().stream())
              .distinct()
              .toList();
      if (round > 0
          || !Quorum.exceedsOneThird(plotters.size(), chain.committee().size())
          || context.scenario().rules().stream()
              .anyMatch(rule -> rule.does().equals("equivocate-proposals"))
          || !forked.tryMark(chain, block.height(), round)) {
        return;
      }
      int turn = findProposerRound(chain, plotters::contains, block.height(), 1).orElse(1);
      Block rival = Forger.another(block);
      for (String peer : chain.honestValidators()) {
        if (Targets.sideOf(honestPeerGroups(context, chain), peer) == 0) {
          sendPrevoteAndPrecommit(chain, peer, block.height(), 0, block.hash());
          continue;
        }
        for (VoteType type : VoteType.values()) {
          chain.send(peer, chain.forger().vote(type, block.height(), 0, Optional.empty()));
        }
        sendPrevoteAndPrecommit(chain, peer, block.height(), turn, rival.hash());
        if (chain.proposer(block.height(), turn).equals(context.self())) {
          for (Duration delay : PROPOSAL_DELAYS) {
            context.after(delay, () -> chain.send(peer, chain.forger().proposal(turn, rival)));
          }
        }
      }
    }
  }
}
