package org.alphadelta.chaos.fault;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.Labeled;

/** The faults that affect messages. {@link FaultPlan#applyNetworkFaults} applies them. */
public enum NetworkFault implements Labeled {
  DROP("Drops messages.", "Nodes recover what they missed."),
  DUPLICATE("Delivers messages twice.", "A message counts once."),
  REORDER(
      "Holds each message back for a random time, so that later ones overtake it.",
      "The order of arrival does not matter.",
      Parameter.optional(
          "within", Parameter.Type.DURATION, "The longest delay. The default is 200ms.")),
  DELAY(
      "Delays messages.",
      "Timeouts grow until the chain decides.",
      Parameter.optional("by", Parameter.Type.DURATION, "The delay. The default is 500ms.")),
  CORRUPT(
      "Flips a bit in messages on the wire.",
      "The receiver closes the connection, and the nodes connect again."),
  LIMIT_BANDWIDTH(
      "Limits the speed of each link.",
      "The chain slows down, and queues stay bounded.",
      Parameter.optional(
          "per-second",
          Parameter.Type.SIZE,
          "The bytes that a link carries in a second. The default is 16KiB.")),
  PARTITION(
      "Cuts the links between groups of nodes.",
      "At most one side decides, and all sides catch up afterwards.",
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

  @SuppressWarnings("ImmutableEnumChecker") // A record of unmodifiable collections.
  private final CatalogEntry entry;

  NetworkFault(String description, String mustHold, Parameter... own) {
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

  public CatalogEntry entry() {
    return entry;
  }
}
