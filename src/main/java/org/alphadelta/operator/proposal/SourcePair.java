package org.alphadelta.operator.proposal;

import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.client.RemoteProofs;
import org.alphadelta.operator.founding.ShortPeriods;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.tree.StateKey;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The chains that an upgrade would replace.
 *
 * @param members the committee that votes on the upgrade. After a validator change, it is not the
 *     committee in the genesis.
 */
public record SourcePair(GenesisPair pair, Committee members) {
  /** Returns the parameters that a chain has under these members. */
  public ChainParameters parameters(ChainKind kind) {
    return members.parametersOr(pair.of(kind).parameters().chain());
  }

  /** Asks a node for the members at an Alpha height, or for the present ones. Verifies nothing. */
  public static SourcePair fetchUnverified(
      NodeHttpClient node, GenesisPair pair, OptionalLong height) {
    GenesisPairId id = pair.id();
    String path =
        "/"
            + id.network()
            + "/alpha/committee/"
            + (height.isPresent() ? String.valueOf(height.getAsLong()) : "latest")
            + "?generation="
            + id.generation();
    return new SourcePair(
        pair,
        RemoteGenesis.decode(node.get(path, CommitteeAtJson.class).canonical(), Committee.CODEC));
  }

  /**
   * Asks a node for the present members, and verifies them from the genesis.
   *
   * @throws OperatorError with exit code 3 if the node does not prove them
   */
  public static SourcePair fetchVerified(NodeHttpClient node, LightClient client) {
    GenesisPair pair = client.pair();
    // Any entry comes with a certified header, which names the next committee.
    StateKey any = Mappings.proposalKey(ChainKind.ALPHA, pair.id().alpha());
    ProvenEntry entry = new RemoteProofs(node, client).fetchProvenEntry(any);
    SourcePair claimed = fetchUnverified(node, pair, OptionalLong.of(entry.height() + 1));
    Hash named = entry.header().map(Header::nextCommittee).orElse(pair.committee().hash());
    if (!claimed.members().hash().equals(named)) {
      throw OperatorError.no(
          node
              + ": its list of validators is not the one that block "
              + entry.height()
              + " names. Try another node.");
    }
    return claimed;
  }

  /** Reads the present members from the files of a running or stopped node. */
  public static SourcePair readFromHome(HomeLayout home, GenesisPair pair) {
    GenesisPairId id = pair.id();
    return new SourcePair(
        pair,
        StoredBlocks.readGovernance(home.blocks(id, ChainKind.ALPHA), id.network())
            .changes()
            .committees(pair.committee())
            .current());
  }

  /** Returns a warning about an upgrade's periods. A mainnet must not even keep short ones. */
  public Optional<String> findPeriodWarning(GenesisParameters target) {
    return ShortPeriods.findWarning(
        Progression.isNeverUpgraded(target.network())
            ? Optional.empty()
            : Optional.of(members.parametersOr(pair.alpha().parameters().chain())),
        target.chain());
  }
}
