package org.alphadelta.operator.wallet;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.json.FeedApi.InclusionProofJson;
import org.alphadelta.node.api.json.FeedApi.TransferEntryJson;
import org.alphadelta.node.api.json.FeedApi.WitnessJson;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Proves which transaction a chain has at the place that a feed's entry names. The index must be
 * proven too, or a node could list a deposit twice and hide another of the same amount. Not
 * thread-safe.
 */
final class ProvenTransfers {
  /** A transaction, and the verified header of its block. */
  record Placed(Header header, SignedTransaction transaction) {}

  private Optional<Header> lastHeader = Optional.empty();
  private Optional<Block> lastBlock = Optional.empty();

  /** Returns empty if the entry is false. Fetches the block if the entry's proof is not enough. */
  Optional<Placed> prove(TransferEntryJson entry, ProvenChain chain) {
    if (entry.height() < 1 || entry.index() < 0) {
      return Optional.empty();
    }
    Optional<InclusionProofJson> proof = entry.proof().filter(one -> provesIndex(one, entry));
    if (proof.isPresent()) {
      return checkPaths(entry, proof.get(), chain);
    }
    Block block = fetchBlock(chain, entry.height());
    return entry.index() < block.transactions().size()
        ? Optional.of(new Placed(block.header(), block.transactions().get(entry.index())))
        : Optional.empty();
  }

  private static boolean provesIndex(InclusionProofJson proof, TransferEntryJson entry) {
    return entry.index() < proof.transactions()
        && proof.witnesses().orElse(List.of()).size()
            == MerkleTree.witnessesOfIndex(entry.index(), proof.transactions()).size();
  }

  private Optional<Placed> checkPaths(
      TransferEntryJson entry, InclusionProofJson proof, ProvenChain chain) {
    Header header = RemoteGenesis.decode(proof.header(), Header.CODEC);
    Bytes transaction = entry.transaction().canonical();
    boolean holds =
        header.chain().equals(chain.id())
            && header.height() == entry.height()
            && isLeaf(transaction, entry.index(), proof.path(), proof, header);
    List<Integer> indexes = MerkleTree.witnessesOfIndex(entry.index(), proof.transactions());
    for (int i = 0; i < indexes.size(); i++) {
      WitnessJson witness = proof.witnesses().orElseThrow().get(i);
      holds &= isLeaf(witness.transaction(), indexes.get(i), witness.path(), proof, header);
    }
    if (!holds) {
      return Optional.empty();
    }
    if (!lastHeader.equals(Optional.of(header))) {
      chain.verifyHeader(
          header,
          proof.certificate().map(bytes -> RemoteGenesis.decode(bytes, CommitCertificate.CODEC)));
      lastHeader = Optional.of(header);
    }
    return Optional.of(
        new Placed(header, RemoteGenesis.decode(transaction, SignedTransaction.CODEC)));
  }

  private static boolean isLeaf(
      Bytes transaction, int index, List<Hash> path, InclusionProofJson proof, Header header) {
    return MerkleTree.rootOfPath(
            MerkleTree.leafHash(transaction), index, proof.transactions(), path)
        .equals(Optional.of(header.transactionRoot()));
  }

  /** Returns a verified block, and keeps it for the next entry. */
  Block fetchBlock(ProvenChain chain, long height) {
    Block block =
        lastBlock
            .filter(last -> last.height() == height && last.header().chain().equals(chain.id()))
            .orElseGet(() -> chain.fetchProvenBlock(height).block());
    lastBlock = Optional.of(block);
    return block;
  }
}
