package org.alphadelta.protocol.ledger.state;

import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ClosedAt;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.Readiness;
import org.alphadelta.protocol.governance.ValidatorChanges;
import org.alphadelta.protocol.governance.VoteKey;

/** Rebuilds a {@link GovernanceState} from the entries of a chain's state trees. */
final class GovernanceReader {
  private final NetworkId network;
  private final SortedMap<Hash, Proposal> proposals = new TreeMap<>();
  private final SortedMap<VoteKey, CastBallot> votes = new TreeMap<>();
  private final SortedMap<VoteKey, Readiness> readiness = new TreeMap<>();
  private final SortedMap<Hash, ClosedAt> closures = new TreeMap<>();
  private ValidatorChanges changes = ValidatorChanges.EMPTY;

  GovernanceReader(NetworkId network) {
    this.network = network;
  }

  /**
   * Decodes one entry of chain state (a proposal, vote, readiness report, closure or validator
   * change) and adds it to the governance state being rebuilt.
   *
   * @throws IllegalArgumentException if the entry cannot be decoded
   */
  void addEntry(String mapping, String key, Bytes value) {
    switch (mapping) {
      case Mappings.PROPOSALS ->
          proposals.put(Hash.ofHex(key), Proposal.CODEC.decode(value).orThrow());
      case Mappings.VOTES ->
          votes.put(Mappings.parseVoteKey(network, key), CastBallot.CODEC.decode(value).orThrow());
      case Mappings.READINESS ->
          readiness.put(
              Mappings.parseVoteKey(network, key), Readiness.CODEC.decode(value).orThrow());
      case Mappings.CLOSURES ->
          closures.put(Hash.ofHex(key), ClosedAt.CODEC.decode(value).orThrow());
      case Mappings.CHANGES -> changes = changes.with(ChangeProposal.CODEC.decode(value).orThrow());
      default ->
          throw new IllegalArgumentException(
              "found mapping " + mapping + ", expected a governance mapping");
    }
  }

  GovernanceState state() {
    return GovernanceState.of(proposals, votes, readiness, closures).with(changes);
  }
}
