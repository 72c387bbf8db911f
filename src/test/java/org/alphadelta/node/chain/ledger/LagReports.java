package org.alphadelta.node.chain.ledger;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import org.alphadelta.node.runtime.ActorSystemRun;

/** Hides the reports of a chain's lag from a test. */
public final class LagReports {

  private LagReports() {}

  /** Returns an actor that passes on all notifications but the reports, which a timer causes. */
  public static ActorRef<ChainLedger.Notification> filterOut(
      ActorSystemRun actors, ActorRef<ChainLedger.Notification> pair) {
    return actors.kit.spawn(
        Behaviors.receiveMessage(
            next -> {
              if (!(next instanceof ChainLedger.Reported)) {
                pair.tell(next);
              }
              return Behaviors.same();
            }));
  }
}
