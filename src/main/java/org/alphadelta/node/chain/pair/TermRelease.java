package org.alphadelta.node.chain.pair;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Waits until the actors of a pair have let go of a term, because it ends or the pair rests. */
final class TermRelease {
  private final Set<ActorRef<?>> awaited = new HashSet<>();
  private final List<Runnable> waiting = new ArrayList<>();

  void expectReleaseBy(OpenChain chain) {
    awaited.addAll(chain.actorsUsingTerm());
  }

  /** Records that an actor has answered or stopped. */
  void onReleased(ActorRef<?> actor) {
    awaited.remove(actor);
    while (awaited.isEmpty() && !waiting.isEmpty()) {
      waiting.removeFirst().run();
    }
  }

  /** Runs an action as soon as no actor is awaited. */
  void runWhenReleased(Runnable action) {
    if (awaited.isEmpty()) {
      action.run();
    } else {
      waiting.add(action);
    }
  }
}
