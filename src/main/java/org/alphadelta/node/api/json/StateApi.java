package org.alphadelta.node.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;
import static com.google.common.base.Preconditions.checkArgument;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.GovernanceApi.BallotJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.node.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ClosedAt;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.Readiness;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.alphadelta.protocol.ledger.tree.StateKey;
import tools.jackson.databind.annotation.JsonSerialize;

/** Entries of the chain state and their Merkle proofs. */
public interface StateApi {
  /**
   * One entry of the chain state at one height. The state consists of key-value tables (mappings),
   * each of which belongs to a program. Parse the JSON with {@link Json#readEntry}.
   *
   * @param value empty only if a proof was requested and the key has no value
   */
  record StateEntryJson<T extends StateValueJson>(
      String program,
      String mapping,
      String key,
      long height,
      @JsonSerialize(contentUsing = Tagged.TagSerializer.class) Optional<T> value,
      @JsonInclude(NON_ABSENT) Optional<ProofJson> proof,
      @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit) {}

  /**
   * One key on all chains that a node stores. None of it is proven.
   *
   * @param address the key's address on the node's network
   * @param balances one for each open chain, the newest generation first
   */
  record BalancesJson(Address address, List<ChainBalanceJson> balances) {}

  /**
   * An account after the block at {@code height}.
   *
   * @param address the key's address on this chain's network
   * @param replaced whether an upgrade has replaced the chain, so that this is no current balance
   * @param nextSequence empty if the key has no account on this chain
   */
  record ChainBalanceJson(
      ChainIdJson chain,
      Address address,
      boolean replaced,
      long height,
      long balance,
      Optional<Long> nextSequence,
      @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit) {}

  /**
   * The number of a chain's accounts and the sum of their balances in credits, after the block at
   * {@code height}.
   */
  record SupplyJson(
      ChainIdJson chain,
      long height,
      @Numeric long accounts,
      long supply,
      @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit) {
    /** The code of the problem that a client gets until the node has finished counting. */
    public static final String COUNTING = "still-counting";
  }

  /**
   * The value of an entry in the chain state. Its type depends on the key-value table (mapping)
   * that holds the entry.
   */
  sealed interface StateValueJson
      permits AccountJson,
          ReceiptJson,
          ClosureJson,
          ProposalJson,
          BallotJson,
          ReadinessReportJson,
          ChangeJson {}

  record AccountJson(long balance, long nextSequence) implements StateValueJson {}

  /** An account as it will be after its pending transactions. */
  record AvailableJson(
      long balance, long nextSequence, @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit) {}

  /** The record of an idempotent transfer. The fields are those of {@link Receipt}. */
  record ReceiptJson(Hash transaction, ChainIdJson chain, long height, long sequence, Hash terms)
      implements StateValueJson {
    public static ReceiptJson of(Receipt r) {
      return new ReceiptJson(
          r.transaction(), ChainIdJson.of(r.chain()), r.height(), r.sequence(), r.terms());
    }
  }

  /** The height at which a proposal was closed. */
  record ClosureJson(long height) implements StateValueJson {}

  /** The genesis hashes that a Yes voter computed, and the height at which it reported them. */
  record ReadinessReportJson(Hash alpha, Hash delta, long height) implements StateValueJson {}

  /**
   * A Merkle proof that a key in the chain state has a given value, or has none. Verify it against
   * the state root of a block header that has a valid commit certificate.
   *
   * @param split the canonical {@link SplitProof}; present only if an upgrade has changed the
   *     committee before this height
   * @param changes how many validator changes the chain has had up to this height; absent if none.
   *     Their proofs lead from the genesis committee to the committee of this block.
   */
  record ProofJson(
      ChainIdJson chain,
      long height,
      Hash block,
      Hash stateRoot,
      Optional<Bytes> value,
      List<Hash> siblings,
      List<Hash> mappings,
      Bytes canonical,
      @JsonInclude(NON_ABSENT) Optional<Bytes> split,
      @JsonInclude(NON_ABSENT) Optional<Integer> changes) {}

  /**
   * Consecutive validator changes of a chain, oldest first. The list is empty after the last page.
   *
   * @param from the number of earlier changes
   * @param changes the canonical {@link CommitteeChange} of each
   */
  record ChangeProofsJson(ChainIdJson chain, int from, List<Bytes> changes) {
    public static ChangeProofsJson of(ChainId chain, int from, List<CommitteeChange> changes) {
      return new ChangeProofsJson(
          ChainIdJson.of(chain), from, Json.mapList(changes, CommitteeChange::canonical));
    }
  }

  /**
   * A chain's state after the block at {@code height}. The node and the verifier of its proofs both
   * build their JSON here, so an entry shows nothing that its proof does not cover.
   */
  record Version(
      ChainId chain, long height, Hash block, Hash root, Optional<SplitProof> split, int changes) {
    /**
     * Returns the entry that a proof is about, with or without the proof itself.
     *
     * @throws IllegalArgumentException if the key or the value is malformed
     */
    public StateEntryJson<StateValueJson> toEntryJson(StateProof proof, boolean withProof) {
      StateKey at = proof.at();
      checkArgument(
          Mappings.normalizeKey(chain.network(), at).equals(at.key()),
          "the key is not spelled as the chain spells it");
      return new StateEntryJson<>(
          at.program(),
          at.mapping(),
          at.key(),
          height,
          proof.value().map(value -> decode(at, value)),
          withProof ? Optional.of(toProofJson(proof)) : Optional.empty(),
          Json.trueOrAbsent(split.filter(one -> one.isBefore(height)).isPresent()));
    }

    private ProofJson toProofJson(StateProof proof) {
      return new ProofJson(
          ChainIdJson.of(chain),
          height,
          block,
          root,
          proof.value(),
          proof.siblings(),
          proof.mappings(),
          proof.canonical(),
          split.map(SplitProof::canonical),
          Optional.of(changes).filter(count -> count > 0));
    }

    private StateValueJson decode(StateKey at, Bytes value) {
      if (Mappings.isReceipt(at)) {
        return ReceiptJson.of(Receipt.CODEC.decode(value).orThrow());
      }
      return switch (at.mapping()) {
        case Mappings.ACCOUNT -> {
          Account account = Account.CODEC.decode(value).orThrow();
          yield new AccountJson(account.balance(), account.nextSequence());
        }
        case Mappings.PROPOSALS -> ProposalJson.of(Proposal.CODEC.decode(value).orThrow());
        case Mappings.CHANGES ->
            ChangeJson.of(chain.network(), ChangeProposal.CODEC.decode(value).orThrow());
        case Mappings.CLOSURES -> new ClosureJson(ClosedAt.CODEC.decode(value).orThrow().height());
        case Mappings.VOTES ->
            BallotJson.of(
                new Address(
                    chain.network(), Mappings.parseVoteKey(chain.network(), at.key()).voter()),
                CastBallot.CODEC.decode(value).orThrow());
        case Mappings.READINESS -> {
          Readiness report = Readiness.CODEC.decode(value).orThrow();
          yield new ReadinessReportJson(report.alpha(), report.delta(), report.height());
        }
        default -> throw new IllegalArgumentException("there is no mapping " + at.mapping());
      };
    }
  }
}
