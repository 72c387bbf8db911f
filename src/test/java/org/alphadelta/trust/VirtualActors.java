package org.alphadelta.trust;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.internal.ControlledExecutor;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs actors, their children and their timers on the calling thread, in virtual time. */
final class VirtualActors {
  static final long TICK_MILLIS = 100;

  private record Timer(Effect.TimerScheduled<?> effect, long dueMillis) {}

  private record Running(BehaviorTestKit<?> kit, Map<Object, Timer> timers) {}

  private final List<Running> actors = new ArrayList<>();
  private final BehaviorTestKit<Consumer<ActorContext<?>>> root =
      BehaviorTestKit.create(
          Behaviors.receive(
              (context, action) -> {
                action.accept(context);
                return Behaviors.same();
              }));

  /** Holds the tasks that actors hand to other threads. */
  private final ControlledExecutor tasks;

  private final NamedRandom dice;
  private long millis;
  private int spawned;

  VirtualActors(NamedRandom dice) {
    this.dice = dice;
    add(root);
    tasks = inRoot(context -> (ControlledExecutor) context.getSystem().executionContext());
  }

  long millis() {
    return millis;
  }

  <T> ActorRef<T> spawn(Behavior<T> behavior) {
    return inRoot(context -> context.spawn(behavior, "actor-" + spawned++));
  }

  private <T> T inRoot(Function<ActorContext<?>, T> action) {
    List<T> result = new ArrayList<>();
    root.run(context -> result.add(action.apply(context)));
    applyEffects(actors.getFirst());
    return result.getFirst();
  }

  /** Returns an actor that passes its messages to a function. */
  <T> ActorRef<T> listener(Consumer<T> listener) {
    return spawn(
        Behaviors.<T>receiveMessage(
            message -> {
              listener.accept(message);
              return Behaviors.same();
            }));
  }

  private void add(BehaviorTestKit<?> kit) {
    actors.add(new Running(kit, new LinkedHashMap<>()));
    applyEffects(actors.getLast());
  }

  /** Handles messages until none is left. The dice decide which actor is next. */
  void settle() {
    for (List<Running> busy = busy(); !busy.isEmpty(); busy = busy()) {
      Running next = dice.pick(busy);
      next.kit().runOne();
      applyEffects(next);
      tasks.runAll();
    }
  }

  private List<Running> busy() {
    return actors.stream().filter(actor -> actor.kit().selfInbox().hasMessages()).toList();
  }

  private void applyEffects(Running actor) {
    while (actor.kit().hasEffects()) {
      switch (actor.kit().getEffect()) {
        case Effect.Spawned<?> child -> add(actor.kit().childTestKit(child.ref()));
        case Effect.TimerScheduled<?> timer -> schedule(actor, timer);
        case Effect.TimerCancelled timer -> actor.timers().remove(timer.key());
        default -> {}
      }
    }
  }

  private void schedule(Running actor, Effect.TimerScheduled<?> timer) {
    actor.timers().put(timer.key(), new Timer(timer, millis + timer.delay().toMillis()));
  }

  /** Advances time by one tick. The test kit ignores a single timer after its first message. */
  void tick() {
    millis += TICK_MILLIS;
    for (Running actor : actors) {
      for (Timer timer : List.copyOf(actor.timers().values())) {
        if (timer.dueMillis() <= millis) {
          timer.effect().send().apply();
          schedule(actor, timer.effect());
        }
      }
    }
    settle();
  }
}
