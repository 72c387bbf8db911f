package org.alphadelta.node.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.Json.Numeric;

/** The JSON records for lists of blocks, signers and transactions. The newest comes first. */
public interface HistoryApi {
  /**
   * A page of blocks.
   *
   * @param height the chain's height
   * @param next the value of {@code before} for the next page; empty if there is none
   * @param pruned whether the page ends because the node does not store the next older block
   */
  record BlocksJson(
      ChainIdJson chain,
      long height,
      List<BlockSummaryJson> blocks,
      Optional<Long> next,
      boolean pruned) {}

  /**
   * A block in a list.
   *
   * @param signatures the number of signatures in this node's commit certificate. Like {@code
   *     round}, it is absent if the node has none.
   * @param upgrade the proposal that this block activates
   */
  record BlockSummaryJson(
      long height,
      Hash hash,
      @Numeric long timeMillis,
      Address proposer,
      @JsonInclude(NON_ABSENT) Optional<Integer> round,
      @JsonInclude(NON_ABSENT) Optional<Integer> signatures,
      int transactions,
      Optional<Hash> upgrade,
      @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit) {}

  /** The newest blocks, and each validator that is or was in their committees. */
  record SignaturesJson(
      ChainIdJson chain, List<BlockSummaryJson> blocks, List<SignerJson> validators) {}

  /**
   * A validator's votes, as this node has seen them.
   *
   * @param address its newest key on this chain
   * @param firstKey its identity
   * @param member whether it is in the committee of the next block
   * @param marks one character for each block: {@code s} if it is in the commit certificate, {@code
   *     v} if it has voted but is not in the certificate, {@code m} if it has missed the height,
   *     {@code ?} if this node cannot tell, and {@code -} if it was not in the committee
   */
  record SignerJson(Address address, PublicKey firstKey, Role role, boolean member, String marks) {}

  /** A page of transactions. The other fields are those of {@link BlocksJson}. */
  record TransactionsJson(
      ChainIdJson chain,
      long height,
      List<IncludedJson> transactions,
      Optional<String> next,
      boolean pruned) {}

  /** A transaction with the height and the time of its block. */
  record IncludedJson(long height, @Numeric long timeMillis, TransactionJson transaction) {}

  /**
   * What a search has found, the newest generation first.
   *
   * @param incomplete whether a limit has ended the search, so that more may match
   */
  record MatchesJson(
      List<MatchJson> matches, @JsonInclude(NON_ABSENT) Optional<Boolean> incomplete) {}

  /**
   * One result of a search.
   *
   * @param kind "block", "transaction", "proposal" for an upgrade, "change" for a proposal of
   *     validators or parameters, "genesis", "account" or "peer"
   * @param chain the newest chain for an account or a peer, which belong to all
   * @param id the block's height, the account's address on that chain, or else the whole id, hash
   *     or node key
   */
  record MatchJson(
      String kind,
      ChainIdJson chain,
      String id,
      @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit) {}
}
