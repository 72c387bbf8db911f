package org.alphadelta.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.pool.SampleBlocks;
import org.junit.jupiter.api.Test;

/** Compares the block tree with {@link MerkleTree}, which has the RFC's test vectors. */
class BlockTreeTest {
  private static final int BLOCKS = 40;
  private static final Hash OTHER = Sha256.plain(Bytes.utf8("other"));

  private final List<Header> headers = new ArrayList<>();
  private final List<Hash> leaves = new ArrayList<>();
  private final List<List<Hash>> completed = new ArrayList<>();

  BlockTreeTest() {
    for (int height = 1; height <= BLOCKS; height++) {
      Header header = header(height, MerkleTree.root(leaves));
      headers.add(header);
      leaves.add(MerkleTree.leafHash(header.hash().bytes()));
      completed.add(BlockTree.subtreesCompletedBy(BlockId.of(header), this::completed));
    }
  }

  @Test
  void aGrownAndARestoredTreeHaveTheRootOfTheRfc() {
    BlockTree tree = BlockTree.EMPTY;
    for (Header header : headers) {
      assertThat(tree.matchesAncestorRoot(header)).isTrue();
      assertThat(BlockTree.read(tree.height(), this::completed)).isEqualTo(tree);
      tree = tree.with(header.hash());
    }
  }

  @Test
  void aRootCannotPassForTheWholeFrontier() {
    Header header = headers.get(7);
    List<Hash> root = List.of(header.ancestorRoot());

    assertThat(new BlockTree(4, root).matchesAncestorRoot(header)).isFalse();
    assertThatIllegalArgumentException().isThrownBy(() -> new BlockTree(7, root));
  }

  @Test
  void everyProofHoldsAndHasThePathOfTheRfc() {
    for (int under = 2; under <= BLOCKS; under++) {
      var paths = MerkleTree.auditPaths(leaves.subList(0, under - 1));
      for (int height = 1; height < under; height++) {
        assertThat(proof(height, under).path()).isEqualTo(paths.apply(height - 1));
        assertThat(proof(height, under).check(block(under))).isEmpty();
      }
    }
  }

  @Test
  void aProofHoldsForNoOtherBlockHeightOrPath() {
    AncestorProof real = proof(13, 23);
    List<Hash> path = real.path();
    List<Hash> longer = new ArrayList<>(path);
    longer.add(OTHER);
    List<Hash> changed = new ArrayList<>(path);
    changed.set(2, OTHER);
    List<AncestorProof> lies =
        new ArrayList<>(
            List.of(
                proof(13, 24),
                Records.with(
                    real, "descendant", Records.with(real.descendant(), "previous", OTHER)),
                Records.with(real, "ancestor", new BlockId(13, OTHER)),
                Records.with(real, "path", path.subList(1, path.size())),
                Records.with(real, "path", longer),
                Records.with(real, "path", changed)));
    for (int height = 1; height < 23; height++) {
      if (height != 13) {
        lies.add(Records.with(real, "ancestor", new BlockId(height, block(13).hash())));
      }
    }

    assertThat(lies)
        .allSatisfy(
            lie ->
                assertThat(lie.check(block(23)).map(Rejection::code))
                    .contains(AncestorProof.WRONG));
  }

  @Test
  void theLargestTreeAndProofCanBeDecoded() {
    List<Hash> hashes = Collections.nCopies(BlockTree.MAX_DEPTH, OTHER);
    BlockTree tree = new BlockTree(Long.MAX_VALUE, hashes);
    AncestorProof proof = new AncestorProof(block(1), header(Long.MAX_VALUE, OTHER), hashes);

    assertThat(Codec.forType(BlockTree.class).decode(tree.canonical()).orThrow()).isEqualTo(tree);
    assertThat(AncestorProof.CODEC.decode(proof.canonical()).orThrow()).isEqualTo(proof);
  }

  private static Header header(long height, Hash ancestorRoot) {
    return Records.with(
        SampleBlocks.block(height, Actors.v(1), List.of()).header(), "ancestorRoot", ancestorRoot);
  }

  private List<Hash> completed(long height) {
    return completed.get((int) height - 1);
  }

  private BlockId block(int height) {
    return BlockId.of(headers.get(height - 1));
  }

  private AncestorProof proof(int height, int under) {
    return AncestorProof.of(block(height), headers.get(under - 1), this::completed);
  }
}
