package org.alphadelta.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.GovernanceApi.BallotJson;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.ReadinessJson;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;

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
      Optional<T> value,
      @JsonInclude(NON_ABSENT) Optional<ProofJson> proof) {}

  /**
   * The value of an entry in the chain state. Its type depends on the key-value table (mapping)
   * that holds the entry.
   */
  sealed interface StateValueJson
      permits AccountJson, ClosureJson, ProposalJson, BallotJson, ReadinessJson {}

  record AccountJson(long balance, long nextSequence) implements StateValueJson {}

  /** The height at which a proposal was closed. */
  record ClosureJson(long height) implements StateValueJson {}

  /**
   * A Merkle proof that a key in the chain state has a given value, or has none. Verify it against
   * the state root of a block header that has a valid commit certificate.
   */
  record ProofJson(
      ChainIdJson chain,
      long height,
      Hash block,
      Hash stateRoot,
      Optional<Bytes> value,
      List<Hash> siblings,
      List<Hash> mappings,
      Bytes canonical) {}
}
