package org.alphadelta.operator.proposal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.client.RemoteProofs;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.tree.StateKey;

/**
 * An upgrade proposal that was read with a Merkle proof, so that the node need not be trusted.
 *
 * @param chains the chains whose state has the proposal
 */
public record ProvenProposal(Proposal proposal, GenesisPair chains, ProvenEntry proof) {
  /**
   * Searches the running chain and then its predecessors. Each genesis names the hash of the one
   * before, so an earlier genesis is as trusted as the running one. Fails with exit code 3 if a
   * proof is wrong, or shows that there is no such proposal.
   */
  public static ProvenProposal fetch(Hash id, ProposalLookup lookup, LightClient trusted) {
    RemoteProofs running = new RemoteProofs(lookup.node(), trusted);
    StateKey key = Mappings.proposalKey(ChainKind.ALPHA, id);
    GenesisPair chains = trusted.pair();
    ProvenEntry newest = running.fetchProvenEntry(key);
    ProvenEntry entry = newest;
    while (entry.proof().value().isEmpty()) {
      Optional<GenesisPair> before =
          chains.alpha().header().predecessor().flatMap(lookup::findEarlierPair);
      if (before.isEmpty()) {
        throw lookup.findUpgradeCertificate(id).isPresent()
            ? lookup.missingProposalError(id)
            : OperatorError.no(
                lenientFormat(
                    "unknown-proposal: %s has no proposal %s at height %s of %s. Check the id.",
                    lookup.node(), id.hex(), newest.height(), newest.trust().chain()));
      }
      chains = before.get();
      entry = running.forPredecessor(chains).fetchProvenEntry(key);
    }
    Bytes value = entry.proof().value().orElseThrow();
    Proposal proposal = RemoteGenesis.decode(value, Proposal.CODEC);
    Hash computed =
        proposal.terms().id(entry.trust().chain(), proposal.proposer(), proposal.sequence());
    if (!computed.equals(id)) {
      throw OperatorError.no(
          lenientFormat(
              "%s sent a proposal whose content hashes to %s instead of %s.",
              lookup.node(), computed, id.hex()));
    }
    return new ProvenProposal(proposal, chains, entry);
  }

  /** Says where the proposal was proven, for a reader of the rebuilt genesis. */
  public String describeVerification() {
    return lenientFormat(
        "verified: both rebuilt genesis blocks match the proposal, which is %s at height %s of %s",
        proposal.status(), proof.height(), proof.trust().chain());
  }

  /** Returns the chains that the proposal would replace, with the members that vote on it. */
  public SourcePair source() {
    return new SourcePair(
        chains, proof.trust().committee(proposal.createdAtHeight(), proof.split()));
  }

  /**
   * Rebuilds both genesis blocks. Fails with exit code 3, and names the first field that differs,
   * unless they are those of the proposal.
   */
  public GenesisPair rebuildGenesis(GenesisParameters alpha, GenesisParameters delta) {
    String subject = "proposal " + proposal.id().brief();
    GenesisPair rebuilt;
    try {
      rebuilt = GenesisGenerator.generatePair(alpha, delta, Optional.of(chains.id().alpha()));
    } catch (IllegalArgumentException e) {
      throw OperatorError.no(
          subject + ": its parameter files do not form a genesis pair (" + e.getMessage() + ").");
    }
    ProposalTerms terms = proposal.terms();
    OperatorError.requireValid(
        subject,
        GenesisGenerator.firstDifference(rebuilt.alpha().header(), terms.alphaHeader())
            .or(
                () ->
                    GenesisGenerator.firstDifference(rebuilt.delta().header(), terms.deltaHeader()))
            .or(() -> GenesisGenerator.check(rebuilt)));
    if (!rebuilt.alpha().hash().equals(terms.alphaExpectedHash())
        || !rebuilt.delta().hash().equals(terms.deltaExpectedHash())) {
      throw OperatorError.no(
          subject
              + ": the rebuilt genesis "
              + rebuilt.id()
              + " does not have the proposed hashes.");
    }
    return rebuilt;
  }
}
