package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.ActorContext;
import java.time.Duration;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.ShellWord;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.Replies;
import org.alphadelta.node.runtime.Stop;
import scala.concurrent.ExecutionContextExecutor;

/** Ends the process after an upgrade to mainnet, with the exit code that asks for that build. */
final class MainnetHandoverExit {
  /**
   * How long the node keeps serving the old chains after an upgrade to mainnet, before it exits to
   * let the mainnet build take over. If all validators exited at once, a validator that is slightly
   * behind could not fetch the last blocks from anyone.
   */
  private static final Duration HANDOVER_DELAY = Duration.ofSeconds(5);

  /**
   * How long a node without connected or configured peers waits before it exits to let the mainnet
   * build take over. It is shorter than {@link #HANDOVER_DELAY}, because no peer needs this node's
   * last blocks.
   */
  private static final Duration HANDOVER_DELAY_WITHOUT_PEERS = Duration.ofSeconds(1);

  private MainnetHandoverExit() {}

  static void schedule(
      ActorContext<?> node, NodeSetup setup, ActorRef<Peers.Command> peers, Hash proposal) {
    Stop why =
        new Stop(
            ExitCode.OTHER_BUILD,
            PublicText.of("handed over by proposal %s", PublicText.hash(proposal))
                .withDetails(
                    "handed over by proposal "
                        + proposal
                        + ". Unless a service does so, run: ADN_BUILD=mainnet adn start --home "
                        + ShellWord.quote(setup.environment().home().root())));
    boolean dials = !setup.peers().peers().isEmpty();
    Scheduler scheduler = node.getSystem().scheduler();
    ExecutionContextExecutor executor = node.getExecutionContext();
    Replies.ask(peers, Peers.Connected::new, HANDOVER_DELAY, scheduler)
        .handle(
            (Peers.Connections now, Throwable late) -> !dials && now != null && now.all().isEmpty())
        .thenAccept(
            alone ->
                scheduler.scheduleOnce(
                    alone ? HANDOVER_DELAY_WITHOUT_PEERS : HANDOVER_DELAY,
                    () -> setup.stop().accept(why),
                    executor));
  }
}
