package org.alphadelta.node.root;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import java.time.Duration;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicText;
import org.alphadelta.node.runtime.Stop;

/**
 * Stops the node after an upgrade to mainnet, once its peers have the last blocks. If all
 * validators stopped at once, one that is slightly behind would have to wait for their archives.
 */
final class MainnetHandoverExit {
  /** A peer that takes longer, or only pretends to be behind, must not hold up mainnet. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** Longer than the interval in which the peers' heights are compared with this node's. */
  private static final Duration POLL = Duration.ofMillis(200);

  private MainnetHandoverExit() {}

  static void schedule(ActorContext<?> node, NodeSetup setup, Hash proposal) {
    Stop why =
        new Stop(
            ExitCode.OTHER_BUILD,
            PublicText.of("handed over by proposal %s", PublicText.hash(proposal))
                .withDetails("handed over by proposal " + proposal));
    stopWhenServed(node.getSystem(), setup, why, PATIENCE.dividedBy(POLL));
  }

  private static void stopWhenServed(ActorSystem<?> system, NodeSetup setup, Stop why, long polls) {
    Runnable look =
        () -> {
          if (polls > 1 && setup.chains().heights().hasPeersBehind()) {
            stopWhenServed(system, setup, why, polls - 1);
          } else {
            setup.stop().accept(why);
          }
        };
    system.scheduler().scheduleOnce(POLL, look, system.executionContext());
  }
}
