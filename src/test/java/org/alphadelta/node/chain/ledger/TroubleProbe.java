package org.alphadelta.node.chain.ledger;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import org.alphadelta.node.chain.monitor.ChainTrouble;
import org.alphadelta.node.runtime.ActorSystemRun;

/** Folds the reports of a chain's actors, as their pair does. */
public final class TroubleProbe {

  private final TestInbox<ChainLedger.Reported> inbox = TestInbox.create();
  private ChainTrouble trouble = ChainTrouble.NONE;

  /** Returns an actor that passes on all notifications but the reports, which a timer causes. */
  public static ActorRef<ChainLedger.Notification> withoutReports(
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

  public ActorRef<ChainLedger.Reported> ref() {
    return inbox.getRef();
  }

  public ChainTrouble now() {
    inbox.getAllReceived().forEach(next -> trouble = trouble.with(next.report()));
    return trouble;
  }
}
