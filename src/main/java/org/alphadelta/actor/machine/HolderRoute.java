package org.alphadelta.actor.machine;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.Replies;
import org.alphadelta.actor.node.ValidatorPort;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Draft;

/**
 * Forwards an operator's commands, such as votes, within a validator that runs on several machines.
 * The commands go to the one machine that currently holds the seat (the right to sign). A command
 * is delivered at most once. Thread-safe.
 */
public final class HolderRoute implements ValidatorPort {
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
  private static final CommandResult NO_HOLDER =
      CommandResult.notReady(
          "Cannot reach the machine that holds the seat and signs. Run 'adn cluster status'.");

  record Holder(ActorRef<MachineAgent.Command> agent, Scheduler scheduler) {}

  private volatile Optional<Holder> holder = Optional.empty();
  private volatile Optional<ValidatorPort> signing = Optional.empty();

  /**
   * Records that this machine now signs. Returns the port that executes the operator's commands on
   * this machine.
   */
  public ValidatorPort signs(ValidatorPort node) {
    signing = Optional.of(node);
    return node;
  }

  /**
   * Records that this machine no longer signs. Returns the port that forwards the operator's
   * commands to the signing machine.
   */
  public ValidatorPort follows() {
    signing = Optional.empty();
    return this;
  }

  void leadTo(Optional<Holder> now) {
    holder = now;
  }

  /**
   * Executes an operator's command that another machine of this validator has forwarded. Replies
   * with a refusal if this machine is not the one that signs. If the execution fails, no reply is
   * sent, because the command may still have taken effect.
   */
  void here(
      Function<ValidatorPort, CompletionStage<CommandResult>> command,
      ActorRef<CommandResult> replyTo) {
    signing.ifPresentOrElse(
        node -> command.apply(node).thenAccept(replyTo::tell), () -> replyTo.tell(NO_HOLDER));
  }

  @Override
  public CompletionStage<CommandResult> castVote(Hash proposal, Ballot ballot) {
    return there(replyTo -> new MachineAgent.CastVote(proposal, ballot, replyTo));
  }

  @Override
  public CompletionStage<CommandResult> submit(ChainKind kind, Draft draft) {
    return there(replyTo -> new MachineAgent.Submit(kind, draft, replyTo));
  }

  @Override
  public CompletionStage<CommandResult> retryUpgrade() {
    return there(MachineAgent.RetryUpgrade::new);
  }

  private CompletionStage<CommandResult> there(
      Function<ActorRef<CommandResult>, MachineAgent.Command> command) {
    return holder
        .map(
            to ->
                Replies.<MachineAgent.Command, CommandResult>ask(
                    to.agent(), command::apply, ASK_TIMEOUT, to.scheduler()))
        .orElseGet(() -> CompletableFuture.completedFuture(NO_HOLDER));
  }
}
