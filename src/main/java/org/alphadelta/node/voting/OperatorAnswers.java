package org.alphadelta.node.voting;

import akka.actor.typed.ActorRef;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.javadsl.ActorContext;
import com.google.common.base.Ascii;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.alphadelta.core.Printable;
import org.alphadelta.core.Rejection;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Replies;
import org.alphadelta.protocol.governance.ChangeRejections;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.ledger.LedgerRejections;

/**
 * Answers the operator after a validator change has been journaled. It is given up if its first
 * transaction is refused. Otherwise it <i>stands</i>, as a signed vote does: it is resent until a
 * block holds it, and a repeat is never answered with a refusal.
 */
final class OperatorAnswers {
  /** Shorter than the admin port waits. */
  static final Duration STANDING_TIMEOUT = Duration.ofMillis(1_500);

  /**
   * Longer than the admin port waits, so that a refusal is never lost while the operator listens.
   */
  static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(30);

  /** The most characters of a refusal in the journal. A remote signer may have written it. */
  private static final int MAX_REASON = 400;

  /** The codes with which the mempool refuses a second copy of a transaction that it holds. */
  private static final Set<String> DUPLICATES =
      Set.of(
          GovernanceRejections.SAME_BALLOT,
          ChangeRejections.ALREADY_VOTED,
          ChangeRejections.ALREADY_OPEN);

  private static final String BLOCK =
      "a block, because this validator's earlier transaction about it is still in the mempool.";

  private OperatorAnswers() {}

  /** Sends the transaction of a standing decision, and tells the operator how far it has got. */
  static <M> void sendStanding(
      ActorContext<?> context,
      RecipientRef<M> chain,
      Function<ActorRef<CommandResult>, M> submission,
      ActorRef<CommandResult> operator) {
    var unused =
        Replies.<M, CommandResult>askForBlockingCaller(
                chain, submission::apply, STANDING_TIMEOUT, context.getSystem().scheduler())
            .whenComplete(
                (result, late) ->
                    operator.tell(
                        result instanceof CommandResult.Refused refused
                            ? CommandResult.waitingFor(describeObstacle(refused))
                            : Optional.ofNullable(result)
                                .orElseGet(
                                    () ->
                                        CommandResult.waitingFor(
                                            "the signer or the mempool, which has not answered yet."))));
  }

  /**
   * Sends the transaction of a decision that a refusal ends.
   *
   * @param then makes the actor's message from the refusal. If there is none, the operator needs no
   *     further answer.
   */
  static <M, C> void sendOnce(
      ActorContext<C> context,
      RecipientRef<M> chain,
      Function<ActorRef<CommandResult>, M> submission,
      ActorRef<CommandResult> operator,
      Function<Optional<CommandResult.Refused>, C> then) {
    Replies.<M, CommandResult, C>askAndPipeToSelf(
        context,
        chain,
        submission::apply,
        ATTEMPT_TIMEOUT,
        result -> {
          if (!(result.orElse(null) instanceof CommandResult.Refused refused)) {
            result.ifPresent(operator::tell);
          } else if (DUPLICATES.contains(refused.code())) {
            operator.tell(CommandResult.waitingFor(BLOCK));
          } else {
            return then.apply(Optional.of(refused));
          }
          return then.apply(Optional.empty());
        });
  }

  /** Returns a refusal as one line for the journal. */
  static String describeForJournal(CommandResult.Refused refused) {
    return Ascii.truncate(describe(refused), MAX_REASON, "...");
  }

  static String describeObstacle(CommandResult.Refused refused) {
    if (DUPLICATES.contains(refused.code())
        || refused.code().equals(GovernanceRejections.YES_IS_FINAL)) {
      return BLOCK;
    }
    // The vote stands, so the signer's advice to repeat the command does not apply.
    String why = describe(refused).replace(" Then try again.", "");
    return refused.code().equals(LedgerRejections.MEMPOOL_FULL)
        ? "room in the mempool, which the next blocks make."
        : "its signature (" + refused.code() + "): " + why;
  }

  private static String describe(CommandResult.Refused refused) {
    return Printable.escapeLine(Rejection.describe(refused.found(), refused.expected()));
  }
}
