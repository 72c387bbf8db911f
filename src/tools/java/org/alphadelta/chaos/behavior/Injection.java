package org.alphadelta.chaos.behavior;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ValueResponse;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.ledger.block.Block;

/**
 * Adds messages that do not belong where they arrive. The node's own votes stay honest. An attacker
 * from outside the committee can run these behaviours too.
 */
abstract class Injection extends BuiltIn {
  private final Once attacked = new Once();

  private Injection(String description, String mustHold, Parameter... parameters) {
    super(description, mustHold, parameters);
  }

  @Override
  public final Set<CatalogEntry.Need> needs() {
    return Set.of();
  }

  /**
   * Attacks a round, given its first honest vote. That vote shows where the honest validators are,
   * and that they are still deciding.
   *
   * @return false to be called again with the round's next vote
   */
  abstract boolean tryAttackRound(Chain chain, Vote seen, Context context);

  @Override
  public void receiving(Message message, Context context) {
    Optional<Vote> vote = message.vote().filter(any -> context.roster().isHonest(message.peer()));
    if (vote.isPresent()
        && !attacked.isMarked(message.chain(), vote.get().height(), vote.get().round())
        && tryAttackRound(message.chain(), vote.get(), context)) {
      attacked.tryMark(message.chain(), vote.get().height(), vote.get().round());
    }
  }

  /** Sends a message that will be refused. Returns false if the peer whose turn it is, is away. */
  private static boolean trySendInvalid(
      Chain chain, Context context, Supplier<ConsensusMessage> message) {
    Optional<String> target = Targets.findPeerForInvalidMessage(context, chain);
    target.ifPresent(peer -> chain.send(peer, message.get()));
    return target.isPresent();
  }

  static final class Impersonator extends Injection {
    Impersonator() {
      super(
          "Signs conflicting votes and proposals in other validators' names, and proposes out of turn.",
          "None of them counts, and no honest validator is accused.");
    }

    @Override
    boolean tryAttackRound(Chain chain, Vote seen, Context context) {
      Draws draws = context.draws().of(seen.height()).of(seen.round());
      return trySendInvalid(chain, context, () -> forgeMessage(chain, seen, draws));
    }

    private static ConsensusMessage forgeMessage(Chain chain, Vote seen, Draws draws) {
      Forger forger = chain.forger();
      PublicKey proposer =
          Proposers.ROTATING.proposer(seen.height(), seen.round(), chain.committee());
      Optional<Block> rival =
          seen.value()
              .flatMap(value -> chain.seen().block(seen.height(), value))
              .map(Forger::another);
      if (rival.isPresent() && !proposer.equals(forger.key()) && draws.of("proposes").chance(0.5)) {
        PublicKey name = draws.of("name").chance(0.5) ? proposer : forger.key();
        return forger.sign(
            new BlockProposal(
                seen.height(), seen.round(), rival.get().hash(), Optional.empty(), name),
            rival,
            Optional.empty());
      }
      PublicKey name = draws.among(chain.committee().keys());
      return forger.sign(
          new Vote(
              draws.of("type").among(List.of(VoteType.values())),
              seen.height(),
              seen.round(),
              conflictingValue(chain, seen),
              name.equals(forger.key()) ? seen.validator() : name));
    }
  }

  static final class Outdated extends Injection {
    private static final int REMEMBERED = 200;
    private static final int AT_ONCE = 3;

    private final Map<ChainName, List<ConsensusMessage>> old = new EnumMap<>(ChainName.class);
    private long count;

    Outdated() {
      super(
          "Sends proposals, votes, polkas and answers of earlier steps and heights again.",
          "They change nothing.");
    }

    @Override
    public void receiving(Message message, Context context) {
      super.receiving(message, context);
      if (message.consensus().filter(m -> !(m instanceof ValueResponse)).isPresent()) {
        ConsensusMessage seen = withoutBlock(message.consensus().get());
        List<ConsensusMessage> kept =
            old.computeIfAbsent(message.chain().name(), any -> new ArrayList<>());
        if (kept.size() < REMEMBERED) {
          kept.add(seen);
        } else {
          kept.set(context.draws().of(count++).below(REMEMBERED), seen);
        }
      }
    }

    @Override
    boolean tryAttackRound(Chain chain, Vote seen, Context context) {
      return tryReplayMessages(chain, context, 1);
    }

    @Override
    public void tick(Context context) {
      context.chains().forEach(chain -> tryReplayMessages(chain, context, AT_ONCE));
    }

    private boolean tryReplayMessages(Chain chain, Context context, int messages) {
      List<ConsensusMessage> kept = old.getOrDefault(chain.name(), List.of());
      for (int i = 0; i < messages && !kept.isEmpty(); i++) {
        chain.broadcast(context.draws().of(count++).among(kept));
      }
      return !kept.isEmpty();
    }
  }

  /** Keeps the memory of replayed messages small. */
  private static ConsensusMessage withoutBlock(ConsensusMessage message) {
    return message instanceof ProposalMessage m ? m.withoutBody() : message;
  }

  /** A node ignores a message for another height unverified, so replays match the height. */
  static final class CrossNetworkReplay extends Injection {
    /**
     * The low heights are kept for good, because the chains of an upgrade will reach them again.
     */
    private static final long KEPT_HEIGHTS = 100;

    private static final int PER_HEIGHT = 32;

    private record Recorded(ChainName chain, ConsensusMessage message) {}

    private final NavigableMap<Long, List<Recorded>> recorded = new TreeMap<>();

    CrossNetworkReplay() {
      super(
          "Replays proposals and votes of one chain on another, and sends votes that it signed for another network or generation.",
          "They are refused, because every signature covers the identity of its chain.");
    }

    @Override
    public void receiving(Message message, Context context) {
      super.receiving(message, context);
      if (message.transmission().round().isPresent() && context.roster().isHonest(message.peer())) {
        ConsensusMessage signed = withoutBlock(message.consensus().orElseThrow());
        List<Recorded> here = recorded.computeIfAbsent(signed.height(), any -> new ArrayList<>());
        if (here.size() < PER_HEIGHT) {
          here.add(new Recorded(message.chain().name(), signed));
        }
        if (recorded.size() > 2 * KEPT_HEIGHTS) {
          recorded.tailMap(KEPT_HEIGHTS, false).pollFirstEntry();
        }
      }
    }

    @Override
    boolean tryAttackRound(Chain chain, Vote seen, Context context) {
      Draws draws = context.draws().of(seen.height()).of(seen.round());
      List<Recorded> foreign =
          recorded.getOrDefault(seen.height(), List.of()).stream()
              .filter(one -> one.chain() != chain.name())
              .toList();
      return trySendInvalid(
          chain,
          context,
          () ->
              foreign.isEmpty() || draws.of("own").below(4) == 0
                  ? new Forger(
                          draws.among(similarChainIds(chain.forger().chain())),
                          context.host().signer())
                      .vote(seen, conflictingValue(chain, seen))
                  : draws.among(foreign).message());
    }

    /** Returns the identities that differ from a chain's in one part. */
    private static List<ChainId> similarChainIds(ChainId id) {
      List<ChainId> all = new ArrayList<>();
      for (NetworkId network : NetworkId.values()) {
        all.add(new ChainId(network, id.generation(), id.kind(), id.genesis()));
      }
      for (ChainKind kind : ChainKind.values()) {
        all.add(new ChainId(id.network(), id.generation(), kind, id.genesis()));
      }
      all.add(new ChainId(id.network(), id.generation() + 1, id.kind(), id.genesis()));
      all.add(new ChainId(id.network(), id.generation(), id.kind(), Forger.wrongHash()));
      return all.stream().filter(other -> !other.equals(id)).toList();
    }
  }

  static final class SkipStorm extends Injection {
    private static final int FAR_ROUND = 1_000_000_000;

    private long count;

    SkipStorm() {
      super(
          "Votes for rounds far ahead, to make the validators skip there.",
          "No validator skips to a round without votes of more than a third, and memory stays bounded.");
    }

    @Override
    boolean tryAttackRound(Chain chain, Vote seen, Context context) {
      broadcastFutureRoundVotes(chain, context, seen.height());
      return true;
    }

    @Override
    public void tick(Context context) {
      for (Chain chain : context.chains()) {
        Draws draws = context.draws().of(count++);
        broadcastFutureRoundVotes(
            chain,
            context,
            draws.below(3) == 0 ? Long.MAX_VALUE - draws.of("far").below(9) : chain.height());
      }
    }

    private void broadcastFutureRoundVotes(Chain chain, Context context, long height) {
      Draws draws = context.draws().of(count++);
      int round =
          draws.chance(0.5)
              ? FAR_ROUND + draws.of("far").below(1_000_000)
              : 5 + draws.of("near").below(20);
      for (VoteType type : VoteType.values()) {
        chain.broadcast(chain.forger().vote(type, height, round, Optional.empty()));
      }
    }
  }

  static final class FutureFlood extends Injection {
    /** More than the 64 messages that a node buffers for the next height from one peer. */
    private static final int VOTES = 80;

    private static final int MAX_VOTES = 10_000;

    FutureFlood() {
      super(
          "Floods one validator after another with votes for the next height and for heights far ahead.",
          "Memory stays bounded, and the other validators' early messages are kept.",
          Parameter.optional(
              "votes",
              Parameter.Type.NUMBER,
              "The votes that it sends in each round. The default is 80, and the limit is 10000."));
    }

    @Override
    boolean tryAttackRound(Chain chain, Vote seen, Context context) {
      Optional<String> target = Targets.findPeerForInvalidMessage(context, chain);
      long votes = Math.min(MAX_VOTES, context.arguments().number("votes").orElse(VOTES));
      for (int i = 0; i < votes && target.isPresent(); i++) {
        long height = seen.height() + (i % 8 == 7 ? 1L << (1 + i / 8 % 60) : 1);
        VoteType type = i % 2 == 0 ? VoteType.PREVOTE : VoteType.PRECOMMIT;
        chain.send(target.get(), chain.forger().vote(type, height, 1 + i / 2, Optional.empty()));
      }
      return target.isPresent();
    }
  }
}
