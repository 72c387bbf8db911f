package org.alphadelta.node.voting;

import akka.actor.typed.ActorRef;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.ActorContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Replies;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerMessage;

/**
 * Casts a validator's votes. Its signer decides them, and the journal only records them. A typed
 * vote is one request for a signature. From then on, every machine polls for the votes that stand,
 * and sends those that the chain lacks.
 *
 * <p>All methods run inside the voting actor.
 *
 * @param <C> the actor's commands
 */
final class SignerVotes<C> {
  private static final CommandResult AWAY =
      CommandResult.notReady(
          "The signer does not answer, or cannot use etcd. See 'adn status', and try again.");

  private final ActorContext<C> context;
  private final SignerChannels signer;

  /** The chains with an unanswered poll. The signer's thread removes them. */
  private final Set<ChainId> polled = ConcurrentHashMap.newKeySet();

  private SignerVotes(ActorContext<C> context, SignerChannels signer) {
    this.context = context;
    this.signer = signer;
  }

  /** Returns empty for an observer. */
  static <C> Optional<SignerVotes<C>> of(ActorContext<C> context, NodeEnvironment environment) {
    return SignerChannels.of(environment.keys()).map(signer -> new SignerVotes<>(context, signer));
  }

  /** Sends the actor the decisions on these proposals, if the signer answers. */
  void poll(ChainId chain, List<Hash> proposals, Function<SignerMessage.Decisions, C> wrap) {
    if (!proposals.isEmpty() && polled.add(chain)) {
      ActorRef<C> self = context.getSelf();
      var unused =
          signer
              .fetchDecisions(chain, proposals)
              .thenApply(wrap)
              .whenComplete(
                  (command, away) -> {
                    polled.remove(chain);
                    Optional.ofNullable(command).ifPresent(self::tell);
                  });
    }
  }

  /**
   * A vote that the operator has typed, and that has passed the node's checks.
   *
   * @param mayFollowYes whether a signed Yes is no obstacle, as for the proposer of a change
   * @param counted the answer if a block already holds the same ballot
   */
  record Typed(
      ChainId chain,
      Hash proposal,
      long createdAtHeight,
      Ballot ballot,
      boolean mayFollowYes,
      Optional<CommandResult> counted) {}

  /**
   * Takes a vote to the signer. If its outcome is unknown, the operator's request times out.
   *
   * @param onSigned makes the message with which the actor journals what is signed, and then
   *     answers
   */
  <M> void cast(
      Typed vote,
      RecipientRef<M> chain,
      Function<ActorRef<CommandResult>, M> submission,
      ActorRef<CommandResult> operator,
      BiFunction<List<SignerMessage.StandingVote>, Runnable, C> onSigned) {
    ActorRef<C> self = context.getSelf();
    Scheduler scheduler = context.getSystem().scheduler();
    var unused =
        findEarlyAnswer(vote)
            .exceptionally(away -> Optional.of(AWAY))
            .thenCompose(
                early ->
                    early.isPresent()
                        ? CompletableFuture.completedFuture(early.get())
                        : Replies.<M, CommandResult>askForBlockingCaller(
                                chain,
                                submission::apply,
                                OperatorAnswers.ATTEMPT_TIMEOUT,
                                scheduler)
                            .thenCompose(result -> deriveAnswer(vote, result)))
            .thenAccept(
                result -> {
                  Runnable answer = () -> operator.tell(result);
                  if (result instanceof CommandResult.Refused) {
                    answer.run();
                  } else {
                    var unusedToo =
                        fetchStandingVotes(vote)
                            .exceptionally(away -> List.of())
                            .thenAccept(votes -> self.tell(onSigned.apply(votes, answer)));
                  }
                });
  }

  /** A repeated No revokes a Yes too, and is signed again if another vote has followed it. */
  private CompletableFuture<Optional<CommandResult>> findEarlyAnswer(Typed vote) {
    CompletableFuture<Optional<Rejection>> revoked =
        vote.ballot() != Ballot.YES
            ? signer.revokeYes(vote.chain(), vote.proposal(), vote.createdAtHeight())
            : CompletableFuture.completedFuture(Optional.empty());
    return revoked.thenCombine(
        fetchStandingBallot(vote),
        (yes, standing) ->
            yes.filter(any -> !vote.mayFollowYes())
                .<CommandResult>map(CommandResult.Refused::new)
                .or(
                    () ->
                        vote.counted()
                            .filter(any -> standing.orElse(vote.ballot()) == vote.ballot())));
  }

  /** A vote that stands is resent, so the operator must not be told that it was refused. */
  private CompletableFuture<CommandResult> deriveAnswer(Typed vote, CommandResult result) {
    if (!(result instanceof CommandResult.Refused refused)) {
      return CompletableFuture.completedFuture(result);
    }
    boolean needsApproval = refused.code().equals(SignerMessage.Refused.NEEDS_APPROVAL);
    CommandResult waiting =
        new CommandResult.Recorded(
            Optional.of(OperatorAnswers.describeObstacle(refused)), needsApproval);
    if (needsApproval) {
      return CompletableFuture.completedFuture(vote.ballot() == Ballot.YES ? waiting : refused);
    }
    return fetchStandingBallot(vote)
        .thenCompose(
            standing -> {
              if (standing.equals(Optional.of(vote.ballot()))) {
                return CompletableFuture.completedFuture(waiting);
              }
              // etcd may still apply a write that it has not confirmed, so the outcome is unknown.
              return refused.code().equals(CommandResult.NOT_READY) && signer.isShared()
                  ? new CompletableFuture<>()
                  : CompletableFuture.completedFuture(refused);
            });
  }

  private CompletableFuture<Optional<Ballot>> fetchStandingBallot(Typed vote) {
    return fetchStandingVotes(vote)
        .thenApply(votes -> votes.stream().map(SignerMessage.StandingVote::ballot).findFirst());
  }

  private CompletableFuture<List<SignerMessage.StandingVote>> fetchStandingVotes(Typed vote) {
    return signer
        .fetchDecisions(vote.chain(), List.of(vote.proposal()))
        .thenApply(SignerMessage.Decisions::votes);
  }
}
