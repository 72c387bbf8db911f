package org.alphadelta.node.runtime;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.util.function.BiFunction;

/** Creates the actors that need both their context and timers. */
public final class WithTimers {
  private WithTimers() {}

  /** Like {@link Behaviors#setup}, and also passes the actor's timers. */
  public static <C> Behavior<C> setup(
      BiFunction<ActorContext<C>, TimerScheduler<C>, Behavior<C>> factory) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> factory.apply(context, timers)));
  }
}
