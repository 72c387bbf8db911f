package org.alphadelta.chaos.behavior;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Parameter;

/**
 * One way in which a Byzantine node breaks the protocol. A behaviour sits between an honest node
 * and its peers, in the simulator and in a real process alike. Every method is optional, and a
 * message that the behaviour does not touch goes on unchanged.
 *
 * <pre>{@code
 * public final class LatePrecommits implements Behavior {
 *   public void sending(Message message, Context context) {
 *     if (message.kind() == MessageKind.PRECOMMIT) {
 *       message.delay(Duration.ofMillis(400));
 *     }
 *   }
 * }
 * }</pre>
 *
 * <p>A scenario names this class {@code late-precommits}. The class needs a public constructor
 * without parameters. Each rule gets its own instance. The behaviour is called only where its rule
 * applies, so it need not look at heights, rounds or chance. It counts as fired whenever it drops,
 * replaces, delays or adds a message.
 *
 * <p>All methods run on one thread and must not block. To keep a simulated run repeatable, take
 * random numbers from {@link Context#draws} and timers from {@link Context#after}. An exception
 * ends the run with a message that names the class.
 */
public interface Behavior {
  /** Returns the name that scenarios use. The default for {@code FooBar} is "foo-bar". */
  default String name() {
    return getClass()
        .getSimpleName()
        .replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-")
        .toLowerCase(Locale.ROOT);
  }

  /** Returns one sentence on what the node does. */
  default String description() {
    return "Runs the class " + getClass().getName() + ".";
  }

  /** Returns one sentence on how honest nodes must respond. */
  default String mustHold() {
    return "The honest validators agree and keep deciding.";
  }

  /** Returns the settings that a rule may have. {@link Context#arguments} holds their values. */
  default List<Parameter> parameters() {
    return List.of();
  }

  /**
   * Returns the modes in which the behaviour works. One with threads or sockets is not simulated.
   */
  default Set<Mode> runsOn() {
    return CatalogEntry.EVERYWHERE;
  }

  /** Returns what a scenario must contain, so that the behaviour can act. */
  default Set<CatalogEntry.Need> needs() {
    return Set.of();
  }

  /** The rule has been switched on. A rule that repeats starts and ends many times. */
  default void start(Context context) {}

  /** The node wants to send a message. A broadcast is one call for each peer. */
  default void sending(Message message, Context context) {}

  /** A peer's message has arrived, and the node has not seen it yet. */
  default void receiving(Message message, Context context) {}

  /** Is called every {@value Adversary#TICK_MILLIS} ms while the rule is on. */
  default void tick(Context context) {}

  /** The rule has been switched off, or the node stops. Release threads and sockets here. */
  default void end(Context context) {}
}
