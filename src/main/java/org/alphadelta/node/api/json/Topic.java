package org.alphadelta.node.api.json;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Labeled;
import org.alphadelta.node.api.json.EventApi.ConditionEventJson;
import org.alphadelta.node.api.json.EventApi.HeadEventJson;
import org.alphadelta.node.api.json.EventApi.PeerEventJson;
import org.alphadelta.node.api.json.EventApi.ProposalEventJson;
import org.alphadelta.node.api.json.EventApi.TransactionEventJson;
import org.alphadelta.node.api.json.EventApi.UpgradeEventJson;
import org.alphadelta.node.api.json.EventApi.VoteEventJson;

/** The topics of {@code /v1/events}. A topic's label is the type of its server-sent events. */
public enum Topic implements Labeled {
  HEAD(HeadEventJson.class, "The node has executed a final block of Alpha or Delta."),
  TRANSACTION(
      TransactionEventJson.class,
      "A transaction is in a final block, and counts. It comes before the `head` event of that block."),
  AFTER_SPLIT(
      TransactionEventJson.class,
      "A transaction is in a block of an old chain [after the split](rest.md#after-the-split). It does not count."),
  PROPOSAL(
      ProposalEventJson.class,
      "A block has recorded an upgrade proposal, changed its tally, or ended it."),
  VOTE(VoteEventJson.class, "A block has recorded a validator's vote or readiness report."),
  UPGRADE(
      UpgradeEventJson.class,
      "An upgrade was approved, or this node has made a step towards new chains."),
  PEER(
      PeerEventJson.class,
      "A node has opened its first connection to this node, or has lost its last one."),
  CONDITION(
      ConditionEventJson.class,
      "A [condition](conditions.md) has started or ended, or is now about other validators."),
  JOURNAL(JournalApi.EventJson.class, "The node has written a record to its journal.");

  private final Class<? extends Record> data;
  private final String meaning;

  Topic(Class<? extends Record> data, String meaning) {
    this.data = data;
    this.meaning = meaning;
  }

  /** Returns the JSON record in the {@code data} field of this topic's events. */
  public Class<? extends Record> data() {
    return data;
  }

  public String meaning() {
    return meaning;
  }

  /** Returns all labels, separated by commas, for messages. */
  public static String labels() {
    return Stream.of(values()).map(Topic::label).collect(Collectors.joining(", "));
  }

  @Override
  public String toString() {
    return label();
  }
}
