package org.alphadelta.node.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.PayloadJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.ProposalStatus;

/**
 * The JSON records of server-sent events, one for each {@link Topic}. Times are in milliseconds
 * since 1970. The descriptions of the fields appear in the OpenAPI document and in
 * docs/reference/events.md.
 */
public interface EventApi {
  /** A final block. */
  record HeadEventJson(
      @JsonPropertyDescription("The block's chain.") ChainIdJson chain,
      @JsonPropertyDescription("The block's height.") long height,
      @JsonPropertyDescription("The block's hash.") Hash hash,
      @JsonPropertyDescription("The validator that built it.") Address proposer,
      @JsonPropertyDescription("The round of its commit certificate, if this node has one.")
          @JsonInclude(NON_ABSENT)
          Optional<Integer> round,
      @JsonPropertyDescription("The number of its transactions.") int transactions,
      @JsonPropertyDescription("`true` after the split of an upgrade: it does not count.")
          @JsonInclude(NON_ABSENT)
          Optional<Boolean> afterSplit,
      @JsonPropertyDescription("The block's time.") @Numeric long timeMillis,
      @JsonPropertyDescription("The event in words, which may change.") String sentence) {}

  /** A transaction in a final block. */
  record TransactionEventJson(
      @JsonPropertyDescription("The transaction's id.") Hash id,
      @JsonPropertyDescription("The block's chain.") ChainIdJson chain,
      @JsonPropertyDescription("The block's height.") long height,
      @JsonPropertyDescription("Its position in the block, from 0.") int index,
      @JsonPropertyDescription("The account that signed it.") Address sender,
      @JsonPropertyDescription("The sender's sequence number.") long sequence,
      @JsonPropertyDescription("What it does, as in a block.") PayloadJson payload,
      @JsonPropertyDescription("`true` after the split of an upgrade: it does not count.")
          @JsonInclude(NON_ABSENT)
          Optional<Boolean> afterSplit,
      @JsonPropertyDescription("The block's time.") @Numeric long timeMillis,
      @JsonPropertyDescription("The event in words, which may change.") String sentence) {}

  /** A change of an upgrade proposal. */
  record ProposalEventJson(
      @JsonPropertyDescription("`submitted`, `tallied` or `ended`.") String kind,
      @JsonPropertyDescription("The proposal's id.") Hash proposalId,
      @JsonPropertyDescription("`open`, or how it has ended.") ProposalStatus status,
      @JsonPropertyDescription("The height of the Alpha block.") long height,
      @JsonPropertyDescription("If `tallied`, the governors' votes.") @JsonInclude(NON_ABSENT)
          Optional<BallotCount> governors,
      @JsonPropertyDescription("If `tallied`, the other validators' votes.")
          @JsonInclude(NON_ABSENT)
          Optional<BallotCount> publics,
      @JsonPropertyDescription("When this node journaled it.") @Numeric long timeMillis,
      @JsonPropertyDescription("Its block's time if that is known, or else `time_millis`.") @Numeric
          long occurredMillis,
      @JsonPropertyDescription("The event in words, which may change.") String sentence) {}

  /** A vote or a readiness report on an upgrade proposal. */
  record VoteEventJson(
      @JsonPropertyDescription("`ballot` or `readiness`.") String kind,
      @JsonPropertyDescription("The proposal's id.") Hash proposalId,
      @JsonPropertyDescription("The validator.") Address voter,
      @JsonPropertyDescription("The vote. It replaces an earlier one.") @JsonInclude(NON_ABSENT)
          Optional<Ballot> ballot,
      @JsonPropertyDescription("The height of the Alpha block.") long height,
      @JsonPropertyDescription("When this node journaled it.") @Numeric long timeMillis,
      @JsonPropertyDescription("Its block's time if that is known, or else `time_millis`.") @Numeric
          long occurredMillis,
      @JsonPropertyDescription("The event in words, which may change.") String sentence) {}

  /** A step towards new chains. */
  record UpgradeEventJson(
      @JsonPropertyDescription("The step, such as `activated` or `blocked`.") String step,
      @JsonPropertyDescription("The upgrade's proposal, if known.") @JsonInclude(NON_ABSENT)
          Optional<Hash> proposalId,
      @JsonPropertyDescription("The new chains, if the step names them.") @JsonInclude(NON_ABSENT)
          Optional<PairJson> target,
      @JsonPropertyDescription("When this node journaled it.") @Numeric long timeMillis,
      @JsonPropertyDescription("Its block's time if that is known, or else `time_millis`.") @Numeric
          long occurredMillis,
      @JsonPropertyDescription("The event in words, which may change.") String sentence) {}

  /** A peer that has come or gone. Like the public list of peers, it has no host or port. */
  record PeerEventJson(
      @JsonPropertyDescription("`connected` or `disconnected`.") String kind,
      @JsonPropertyDescription("The peer's node key.") PublicKey nodeKey,
      @JsonPropertyDescription("The validator key that it has proven.") @JsonInclude(NON_ABSENT)
          Optional<Address> validator,
      @JsonPropertyDescription("Whether the peer has dialed.") boolean inbound,
      @JsonPropertyDescription("Why it has left.") @JsonInclude(NON_ABSENT) Optional<String> reason,
      @JsonPropertyDescription("`peer` or `this-node`: who gave the reason.")
          @JsonInclude(NON_ABSENT)
          Optional<String> closedBy,
      @JsonPropertyDescription("When this node saw it.") @Numeric long timeMillis,
      @JsonPropertyDescription("The event in words, which may change.") String sentence) {}

  /** A change of a condition. */
  record ConditionEventJson(
      @JsonPropertyDescription("`started`, `changed` or `ended`.") String kind,
      @JsonPropertyDescription("Its newest state, as in the status.") ConditionJson condition,
      @JsonPropertyDescription("When this node saw it.") @Numeric long timeMillis,
      @JsonPropertyDescription("The event in words, which may change.") String sentence) {}

  /** Events that the node can no longer send. */
  record GapEventJson(
      @JsonPropertyDescription("The topics that may have lost events.") List<Topic> topics,
      @JsonPropertyDescription("The event in words, which may change.") String sentence) {}
}
