package org.alphadelta.chaos.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.Labeled;

/**
 * The faults that affect messages. {@link FaultPlan} chooses the messages, and each constant says
 * what happens to one.
 */
@SuppressWarnings("ImmutableEnumChecker") // The entries are records, and the effects have no state.
public enum NetworkFault implements Labeled {
  DROP(
      "Drops messages.",
      "Nodes recover what they missed.",
      hit -> Route.lost(hit.rule().id(), /* corrupted= */ false)),
  DUPLICATE("Delivers messages twice.", "A message counts once.", hit -> hit.route().duplicated()),
  REORDER(
      "Holds each message back for a random time, so that later ones overtake it.",
      "The order of arrival does not matter.",
      hit -> hit.route().delayed(hit.draws().below(1 + Math.toIntExact(hit.millis("within", 200)))),
      Parameter.optional(
          "within", Parameter.Type.DURATION, "The longest delay. The default is 200ms.")),
  DELAY(
      "Delays messages.",
      "Timeouts grow until the chain decides.",
      hit -> hit.route().delayed(hit.millis("by", 500)),
      Parameter.optional("by", Parameter.Type.DURATION, "The delay. The default is 500ms.")),
  CORRUPT(
      "Flips a bit in messages on the wire.",
      "The receiver closes the connection, and the nodes connect again.",
      hit -> Route.lost(hit.rule().id(), /* corrupted= */ true)),
  LIMIT_BANDWIDTH(
      "Limits the speed of each link.",
      "The chain slows down, and queues stay bounded.",
      hit -> {
        long rate = hit.rule().arguments().number("per-second").orElse(16 * 1024);
        return hit.route().delayed(hit.queue().applyAsLong(Math.max(1, rate)));
      },
      Parameter.optional(
          "per-second",
          Parameter.Type.SIZE,
          "The bytes that a link carries in a second. The default is 16KiB.")),
  PARTITION(
      "Cuts the links between groups of nodes.",
      "At most one side decides, and all sides catch up afterwards.",
      hit -> Route.lost(hit.rule().id(), /* corrupted= */ false),
      Parameter.required(
          "sides",
          Parameter.Type.SIDES,
          "The groups. A node in no group reaches everybody. A single group is cut off from all other nodes."),
      Parameter.optional(
          "one-way", Parameter.Type.FLAG, "Cuts only the messages that the first group sends."),
      Parameter.optional(
          "flaps-every",
          Parameter.Type.DURATION,
          "Heals and cuts the links in turn, each for this long."));

  /**
   * A message that a fault acts on.
   *
   * @param route what the earlier faults have done to it
   * @param queue takes the link's bytes per second, and returns the milliseconds until the message
   *     has left
   */
  record Hit(Rule rule, Route route, Draws draws, LongUnaryOperator queue) {
    long millis(String parameter, long standard) {
      return rule.arguments().duration(parameter).map(Duration::toMillis).orElse(standard);
    }
  }

  private final CatalogEntry entry;
  private final Function<Hit, Route> effect;

  NetworkFault(String description, String mustHold, Function<Hit, Route> effect, Parameter... own) {
    this.effect = effect;
    List<Parameter> parameters = new ArrayList<>(List.of(own));
    parameters.add(
        Parameter.optional(
            "from", Parameter.Type.NODES, "Affects only the messages of these senders."));
    parameters.add(
        Parameter.optional(
            "to", Parameter.Type.NODES, "Affects only the messages for these receivers."));
    parameters.add(
        Parameter.optional("kind", Parameter.Type.WORDS, "Affects only these kinds of message.")
            .oneOf(Arrays.stream(MessageKind.values()).map(MessageKind::label).toList()));
    parameters.add(
        Parameter.optional(
            "ahead",
            Parameter.Type.FLAG,
            "Affects only the messages from and to nodes that have more blocks than another honest node."));
    entry =
        new CatalogEntry(
            label(),
            CatalogEntry.Category.NETWORK_FAULT,
            description,
            mustHold,
            CatalogEntry.EVERYWHERE,
            parameters,
            Set.of());
  }

  Route applyTo(Hit hit) {
    return effect.apply(hit);
  }

  public CatalogEntry entry() {
    return entry;
  }
}
