package org.alphadelta.cli.client;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.api.json.StateApi.ProofJson;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.ledger.StateProof;
import org.alphadelta.ledger.tree.StateKey;

/**
 * Reads the state of the Alpha chain from an untrusted node. A value is accepted only with a Merkle
 * proof against a block header, and the header only with a valid commit certificate.
 *
 * <p>Certificates are verified against the committee in the genesis. After an upgrade, they are
 * verified against the committee that the block at the activation height names.
 */
public final class CertifiedState {
  private final NodeHttpClient node;
  private final ChainId chain;
  private final Committee first;

  public CertifiedState(NodeHttpClient node, GenesisPair source) {
    this.node = node;
    this.chain = source.id().chain(ChainKind.ALPHA);
    this.first = source.committee();
  }

  /** Returns the value of a key. Fails with exit code 3 if the node does not prove that value. */
  public Bytes value(StateKey at) {
    record Entry(ProofJson proof) {}
    String path = "/network/program/" + at.program() + "/mapping/" + at.mapping() + "/" + at.key();
    ProofJson json = node.get(path + "?proof=true", Entry.class).proof();
    StateProof proof = RemoteGenesis.decoded(json.canonical(), StateProof.CODEC);
    if (!proof.at().equals(at)) {
      throw no("the node sent a proof for " + proof.at() + " instead of " + at + ".");
    }
    Header header = header(json.height());
    if (!proof.verify(header.stateRoot())) {
      throw no(
          lenientFormat(
              "the proof does not match the state root of block %s (%s).",
              header.height(), header.stateRoot()));
    }
    return proof.value().orElseThrow(() -> no("the state has no entry " + at + ". Check the id."));
  }

  private Header header(long height) {
    CertifiedHeader block = block(height);
    Header header = block.claimed();
    return header.committee().equals(first.hash())
        ? certified(block, height, first)
        : certified(block, height, remaining(header, height));
  }

  /**
   * Returns the committee of the validators that stayed on this chain after an upgrade. The queried
   * node is untrusted, so the committee that it reports is verified against the block at which the
   * upgrade took effect. No other block can change the committee.
   */
  private Committee remaining(Header later, long height) {
    long split = activationHeight();
    Header activation = certified(block(split), split, first);
    Committee remaining = committee(height);
    if (activation.upgrade().isEmpty()
        || !CertifiedHeader.handsOver(activation, remaining, later)) {
      throw no(
          lenientFormat(
              "block %s has committee %s, which is neither the genesis committee nor the committee"
                  + " named by an upgrade.",
              height, later.committee()));
    }
    return remaining;
  }

  /**
   * Returns the activation height of the approved upgrade, as reported by the untrusted node. The
   * caller must verify it against the block at that height.
   */
  private long activationHeight() {
    for (ProposalJson proposal : node.get("/v1/proposals", ProposalsJson.class).proposals()) {
      if (proposal.status() == ProposalStatus.APPROVED) {
        return proposal.terms().activationHeight();
      }
    }
    throw no(
        "the committee differs from the genesis committee, but the node reports no "
            + "approved upgrade.");
  }

  private Committee committee(long height) {
    CommitteeAtJson json = node.get("/network/alpha/committee/" + height, CommitteeAtJson.class);
    return RemoteGenesis.decoded(json.canonical(), Committee.CODEC);
  }

  private CertifiedHeader block(long height) {
    BlockJson json = node.get("/network/alpha/block/" + height, BlockJson.class);
    return CertifiedHeader.decode(json.header().canonical(), json.certificate().canonical());
  }

  private Header certified(CertifiedHeader block, long height, Committee committee) {
    return block.verified(height, chain, committee, node);
  }

  private OperatorError no(String message) {
    return OperatorError.no(node + ": " + message);
  }
}
