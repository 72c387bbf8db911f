package org.alphadelta.chaos.behavior;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.HeightAnswer;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.ledger.block.Block;

/** A behaviour of the catalogue. Its constructor gives the texts that users see. */
public abstract class BuiltIn implements Behavior {
  private final String description;
  private final String mustHold;
  private final List<Parameter> parameters;

  protected BuiltIn(String description, String mustHold, Parameter... parameters) {
    this.description = description;
    this.mustHold = mustHold;
    this.parameters = List.of(parameters);
  }

  @Override
  public final String description() {
    return description;
  }

  @Override
  public final String mustHold() {
    return mustHold;
  }

  @Override
  public List<Parameter> parameters() {
    return parameters;
  }

  /** Returns the {@link CatalogEntry#kinds}, which most behaviours do not have. */
  public List<CatalogEntry.Kind> kinds() {
    return List.of();
  }

  /** Most behaviours tamper with the node's own votes and proposals. */
  @Override
  public Set<CatalogEntry.Need> needs() {
    return Set.of(CatalogEntry.Need.MEMBER);
  }

  /** Sends a prevote and a precommit for a block at once, without a polka and whatever the lock. */
  static void sendPrevoteAndPrecommit(
      Chain chain, String peer, long height, int round, Hash value) {
    for (VoteType type : VoteType.values()) {
      chain.send(peer, chain.forger().vote(type, height, round, Optional.of(value)));
    }
  }

  /**
   * Proposes another block in the place of the node's own, and supports it towards the same peer.
   */
  static void replaceProposalAndSendVotes(Message message, int round, Block block) {
    message.replace(message.chain().forger().proposal(round, block));
    sendPrevoteAndPrecommit(message.chain(), message.peer(), block.height(), round, block.hash());
  }

  /** Returns a value that conflicts with a vote: nil for a block, and a block for nil. */
  static Optional<Hash> conflictingValue(Chain chain, Vote vote) {
    return vote.value().isPresent()
        ? Optional.empty()
        : Optional.of(
            chain.seen().proposals(vote.height(), vote.round()).stream()
                .map(BlockProposal::value)
                .findFirst()
                .orElse(Forger.wrongHash()));
  }

  /** Empties an answer to a peer's query, so that it helps nobody to learn of a polka. */
  static void replaceHeightAnswerWithEmpty(Message message) {
    if (message.consensus().orElse(null) instanceof HeightAnswer answer) {
      message.replace(new HeightAnswer(answer.height(), List.of(), List.of(), List.of()));
    }
  }

  /** Returns the first round from {@code round} on in which a node proposes, if it ever does. */
  protected static OptionalInt findProposerRound(
      Chain chain, Predicate<String> node, long height, int round) {
    return IntStream.range(0, chain.committee().size())
        .map(later -> round + later)
        .filter(turn -> turn >= 0 && node.test(chain.proposer(height, turn)))
        .findFirst();
  }
}
