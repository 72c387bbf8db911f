package org.alphadelta.actor.chain;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;

/** Folds the reports of a chain's actors, as their pair does. */
final class TroubleProbe {

  private final TestInbox<ChainLedger.Reported> inbox = TestInbox.create();
  private ChainTrouble trouble = ChainTrouble.NONE;

  ActorRef<ChainLedger.Reported> ref() {
    return inbox.getRef();
  }

  ChainTrouble now() {
    inbox.getAllReceived().forEach(next -> trouble = trouble.with(next.report()));
    return trouble;
  }
}
