package org.alphadelta.chaos.behavior;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.HeightQuery;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.PolkaMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.ledger.block.Block;

/**
 * The attacks on Tendermint's locks. On a healthy network, round 0 decides before a lock can
 * matter. These behaviours therefore make their own opportunity: they show their proposal to so few
 * validators that their own prevote decides who sees a polka.
 */
final class LockAttacks {
  private LockAttacks() {}

  private static boolean isPrevoteForBlock(Vote vote) {
    return vote.type() == VoteType.PREVOTE && vote.value().isPresent();
  }

  private static boolean isProposerOfRound(Chain chain, Vote vote) {
    return !chain.committee().isEmpty()
        && Proposers.ROTATING
            .proposer(vote.height(), vote.round(), chain.committee())
            .equals(chain.forger().key());
  }

  /**
   * Returns whether a vote is for a block that was proposed again, which honest locks depend on.
   */
  static boolean isForReproposal(Chain chain, Vote vote) {
    return vote.value().isPresent()
        && chain.seen().proposals(vote.height(), vote.round()).stream()
            .anyMatch(p -> p.validRound().isPresent());
  }

  static final class NilPrecommit extends BuiltIn {
    NilPrecommit() {
      super(
          "Prevotes a block, and then precommits nil.",
          "The block is decided without this validator, or it is proposed again.");
    }

    @Override
    public void sending(Message message, Context context) {
      message
          .vote()
          .filter(vote -> vote.type() == VoteType.PRECOMMIT)
          .ifPresent(vote -> message.replace(message.chain().forger().nil(vote)));
    }
  }

  static final class Amnesia extends BuiltIn {
    private final Once supported = new Once();

    Amnesia() {
      super(
          "Locks a block together with one honest validator, and then votes for any new block of a later round.",
          "Honest validators keep their locks.");
    }

    @Override
    public void receiving(Message message, Context context) {
      if (message.proposal().isEmpty()) {
        return;
      }
      BlockProposal p = message.proposal().get();
      Chain chain = message.chain();
      if (p.round() > 0
          && p.validRound().isEmpty()
          && supported.tryMark(chain, p.height(), p.round())) {
        chain
            .peers()
            .forEach(
                peer -> sendPrevoteAndPrecommit(chain, peer, p.height(), p.round(), p.value()));
      }
    }

    @Override
    public void sending(Message message, Context context) {
      replaceHeightAnswerWithEmpty(message);
      message.proposal().ifPresent(proposal -> onOwnProposal(message, context, proposal));
      message
          .vote()
          .filter(vote -> shouldWithhold(message, context, vote))
          .ifPresent(vote -> message.drop());
    }

    private boolean shouldWithhold(Message message, Context context, Vote vote) {
      Chain chain = message.chain();
      boolean hidden =
          vote.round() == 0
              && isProposerOfRound(chain, vote)
              && isPrevoteForBlock(vote)
              && !Targets.isSolePrevoteRecipient(context, chain, vote, message.peer());
      return hidden
          || supported.isMarked(chain, vote.height(), vote.round())
          || isForReproposal(chain, vote);
    }

    private void onOwnProposal(Message message, Context context, BlockProposal proposal) {
      if (proposal.round() == 0) {
        Targets.dropProposalUnlessPeerPicked(context, message, proposal);
      } else if (proposal.validRound().isPresent() && message.block().isPresent()) {
        supported.tryMark(message.chain(), proposal.height(), proposal.round());
        replaceProposalAndSendVotes(
            message, proposal.round(), Forger.another(message.block().get()));
      }
    }
  }

  static final class HiddenLock extends BuiltIn {
    HiddenLock() {
      super(
          "Shows its prevote to one validator at the last moment, and votes nil towards the others, so that only that validator locks.",
          "The chain decides although the other validators do not know of the lock.");
    }

    @Override
    public void sending(Message message, Context context) {
      message
          .proposal()
          .filter(p -> p.round() == 0)
          .ifPresent(p -> Targets.dropProposalUnlessPeerPicked(context, message, p));
      message
          .vote()
          .ifPresent(
              vote -> {
                Chain chain = message.chain();
                if (isPrevoteForBlock(vote)
                    && Targets.isSolePrevoteRecipient(context, chain, vote, message.peer())) {
                  message.delay(Targets.delayBeforePrevoteTimeout(chain));
                } else if (vote.type() == VoteType.PRECOMMIT
                    || !chain.accomplices().contains(message.peer())) {
                  message.replace(chain.forger().nil(vote));
                }
              });
    }
  }

  static final class LonePolka extends BuiltIn {
    /** The only round of a height in which this node helps: that of its first proposal. */
    private final Map<ChainName, Position> helped = new EnumMap<>(ChainName.class);

    /** The prevote is never repeated, so a validator that forgets it cannot get it back. */
    private final Once shown = new Once();

    LonePolka() {
      super(
          "Lets exactly one validator see a polka for its block, and is otherwise silent in consensus.",
          "That validator keeps its lock, also across a crash, and brings the polka to the others.");
    }

    @Override
    public void sending(Message message, Context context) {
      Optional<BlockProposal> proposal = message.proposal();
      Optional<Vote> prevote = message.vote().filter(LockAttacks::isPrevoteForBlock);
      if (proposal.isPresent() && recordAndMatchFirstRound(message)) {
        Targets.dropProposalUnlessPeerPicked(context, message, proposal.get());
      } else if (prevote.isPresent()
          && recordAndMatchFirstRound(message)
          && Targets.isSolePrevoteRecipient(context, message.chain(), prevote.get(), message.peer())
          && shown.tryMark(message.chain(), prevote.get().height(), prevote.get().round())) {
        message.delay(Targets.delayBeforePrevoteTimeout(message.chain()));
      } else if (Withholding.isMutedKind(message)
          && message.kind() != MessageKind.TRANSACTIONS
          && !(message.consensus().orElse(null) instanceof HeightQuery)) {
        message.drop();
      }
    }

    private boolean recordAndMatchFirstRound(Message message) {
      Position at = message.transmission().position().orElseThrow();
      ChainName chain = message.chain().name();
      Position first =
          helped.merge(chain, at, (old, next) -> next.height() > old.height() ? next : old);
      return first.round() == at.round();
    }
  }

  static final class StalePolka extends BuiltIn {
    private record Stale(Block block, PolkaCertificate polka) {}

    StalePolka() {
      super(
          "Completes a polka in secret with its own prevote, and shows or proposes it in a later round.",
          "A polka that is older than a validator's lock does not unlock it.");
    }

    @Override
    public void sending(Message message, Context context) {
      replaceHeightAnswerWithEmpty(message);
      message.vote().ifPresent(vote -> onOwnVote(message, context, vote));
      message.proposal().ifPresent(proposal -> onOwnProposal(message, context, proposal));
    }

    private static void onOwnProposal(Message message, Context context, BlockProposal own) {
      Chain chain = message.chain();
      if (findOldestCompletablePolka(chain, own.height(), own.round()).orElse(null)
          instanceof Stale(Block block, PolkaCertificate polka)) {
        message.replace(
            chain.forger().reproposal(own.round(), block, polka.round(), Optional.of(polka)));
      } else {
        Targets.dropProposalUnlessPeerPicked(context, message, own);
      }
    }

    private static void onOwnVote(Message message, Context context, Vote vote) {
      Chain chain = message.chain();
      if (isPrevoteForBlock(vote)) {
        findOldestCompletablePolka(chain, vote.height(), vote.round())
            .filter(stale -> !vote.value().equals(Optional.of(stale.polka().value())))
            .ifPresent(stale -> chain.send(message.peer(), new PolkaMessage(stale.polka())));
      }
      boolean helps =
          vote.type() == VoteType.PREVOTE
              && !(vote.round() == 0 && isProposerOfRound(chain, vote))
              && context.draws().of(vote.height()).of(vote.round()).chance(0.5);
      if (!helps) {
        message.replace(chain.forger().nil(vote));
      }
    }

    /** Returns the oldest polka before a round that this node's prevote can complete. */
    private static Optional<Stale> findOldestCompletablePolka(
        Chain chain, long height, int before) {
      return chain.seen().proposals(height).stream()
          .filter(proposal -> proposal.round() < before)
          .sorted(Comparator.comparingInt(BlockProposal::round))
          .flatMap(proposal -> tryCompletePolka(chain, proposal).stream())
          .findFirst();
    }

    private static Optional<Stale> tryCompletePolka(Chain chain, BlockProposal p) {
      SignedVote own =
          chain
              .forger()
              .vote(VoteType.PREVOTE, p.height(), p.round(), Optional.of(p.value()))
              .vote();
      List<VoteSignature> signatures =
          Stream.concat(
                  chain.seen().prevotes(p.height(), p.round(), p.value()).stream()
                      .filter(s -> !s.validator().equals(chain.forger().key()))
                      .filter(s -> chain.committee().contains(s.validator())),
                  Stream.of(new VoteSignature(chain.forger().key(), own.signature())))
              .toList();
      return chain
          .seen()
          .block(p.height(), p.value())
          .filter(block -> signatures.size() >= chain.quorum())
          .map(
              block ->
                  new Stale(
                      block, PolkaCertificate.of(p.height(), p.round(), p.value(), signatures)));
    }
  }
}
