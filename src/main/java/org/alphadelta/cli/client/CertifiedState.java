package org.alphadelta.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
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
 * Alpha's state as a node serves it, believed only when a Merkle proof leads to the state root of a
 * header that the chain's committee certified. The genesis names that committee; block H of an
 * approved upgrade names the one after it.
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

  /** The value at this key; exit code 3 when it is not proven. */
  public Bytes value(StateKey at) {
    JsonNode json =
        node.get(
                "/network/program/"
                    + at.program()
                    + "/mapping/"
                    + at.mapping()
                    + "/"
                    + at.key()
                    + "?proof=true")
            .path("proof");
    StateProof proof = RemoteGenesis.decoded(json.path("canonical"), StateProof.CODEC);
    if (!proof.at().equals(at)) {
      throw no("a proof for " + proof.at(), "one for " + at);
    }
    Header header = header(json.path("height").asLong());
    if (!proof.verify(header.stateRoot())) {
      throw no(
          "a proof that does not lead to the state root of block " + header.height(),
          "one that leads to " + header.stateRoot());
    }
    return proof
        .value()
        .orElseThrow(() -> no("a proof that there is no " + at, "one of its value"));
  }

  private Header header(long height) {
    JsonNode block = block(height);
    Header header = CertifiedHeader.claimed(block);
    return header.committee().equals(first.hash())
        ? certified(block, height, first)
        : certified(block, height, stayers(header, height));
  }

  /** One approved upgrade per chain, ever: only its block H can have named another committee. */
  private Committee stayers(Header later, long height) {
    long split = activationHeight();
    Header activation = certified(block(split), split, first);
    Committee stayers = committee(height);
    if (activation.upgrade().isEmpty() || !CertifiedHeader.handsOver(activation, stayers, later)) {
      throw no(
          "block " + height + " with committee " + later.committee(),
          "the committee of the genesis, or the one that an upgrade's block names");
    }
    return stayers;
  }

  /** A hint, which the certified block at this height has to confirm. */
  private long activationHeight() {
    for (JsonNode proposal : node.get("/v1/proposals").path("proposals")) {
      if (proposal.path("status").asText().equals(ProposalStatus.APPROVED.label())) {
        return proposal.path("activation_height").asLong();
      }
    }
    throw no("no approved upgrade", "one that explains another committee than the genesis names");
  }

  private Committee committee(long height) {
    JsonNode committee = node.get("/network/alpha/committee/" + height);
    return RemoteGenesis.decoded(committee.path("canonical"), Committee.CODEC);
  }

  private JsonNode block(long height) {
    return node.get("/network/alpha/block/" + height);
  }

  private Header certified(JsonNode block, long height, Committee committee) {
    return CertifiedHeader.of(block, height, chain, committee, node);
  }

  private OperatorError no(String found, String expected) {
    return OperatorError.no(node.toString(), found, expected);
  }
}
