package org.alphadelta.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class MerkleTreeTest {
  private static final String FILE = "rfc6962/transparency-dev-merkle-testdata.tar.gz";

  /** The valid inclusion proofs of the published vectors are over prefixes of these leaves. */
  @Test
  void computesThePublishedRoots() {
    List<Hash> leaves =
        Stream.of(
                "",
                "00",
                "10",
                "2021",
                "3031",
                "40414243",
                "5051525354555657",
                "606162636465666768696a6b6c6d6e6f")
            .map(hex -> MerkleTree.leafHash(Bytes.ofHex(hex)))
            .toList();
    List<JsonNode> vectors =
        Vectors.archive(FILE).entrySet().stream()
            .filter(file -> file.getKey().matches("[^/]*/inclusion/[0-9]+/happy-path.json"))
            .map(file -> Vectors.json(file.getValue()))
            .toList();

    assertThat(vectors).hasSize(5);
    for (JsonNode vector : vectors) {
      assertThat(MerkleTree.root(leaves.subList(0, vector.path("treeSize").asInt())))
          .isEqualTo(Hash.of(Base64.getDecoder().decode(vector.path("root").asString())));
    }
  }

  @Test
  void hasTheRootsOfRfc6962ForNoLeafAndOneLeaf() {
    assertThat(MerkleTree.root(List.of()).hex())
        .isEqualTo("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
    assertThat(MerkleTree.root(List.of(MerkleTree.leafHash(Bytes.EMPTY))).hex())
        .isEqualTo("6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d");
  }

  @Test
  void growsLeafByLeafToTheSameRoots() {
    MerkleTree.Growing tree = new MerkleTree.Growing();
    for (int size = 0; size <= 70; size++) {
      assertThat(tree.size()).isEqualTo(size);
      assertThat(tree.root()).isEqualTo(MerkleTree.root(leaves(size)));
      tree.add(leaves(size + 1).get(size));
    }
  }

  /** The liar may claim any size, and show the true path of any leaf as a witness. */
  @Test
  void theWitnessesOfAnIndexLeaveNoOtherIndexThanTheTrueOne() {
    int falseWithoutWitnesses = 0;
    for (int size = 1; size <= 14; size++) {
      List<Hash> leaves =
          IntStream.range(0, size).mapToObj(i -> MerkleTree.leafHash(Bytes.of((byte) i))).toList();
      Optional<Hash> root = Optional.of(MerkleTree.root(leaves));
      IntFunction<List<Hash>> paths = MerkleTree.auditPaths(leaves);
      for (int claimed = 1; claimed <= 34; claimed++) {
        int[] leafAt = new int[claimed];
        Arrays.fill(leafAt, -1);
        for (int index = 0; index < claimed; index++) {
          for (int leaf = 0; leaf < size; leaf++) {
            if (MerkleTree.rootOfPath(leaves.get(leaf), index, claimed, paths.apply(leaf))
                .equals(root)) {
              leafAt[index] = leaf;
            }
          }
          boolean isWitnessed =
              MerkleTree.witnessesOfIndex(index, claimed).stream().allMatch(at -> leafAt[at] >= 0);
          if (claimed == size || (leafAt[index] >= 0 && isWitnessed)) {
            assertThat(isWitnessed).isTrue();
            assertThat(leafAt[index]).isEqualTo(index);
          } else if (leafAt[index] >= 0 && leafAt[index] != index) {
            falseWithoutWitnesses++;
          }
        }
      }
    }
    assertThat(falseWithoutWitnesses).isPositive();
  }

  private static List<Hash> leaves(int size) {
    Random random = new Random(6962);
    List<Hash> leaves = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      byte[] content = new byte[random.nextInt(40)];
      random.nextBytes(content);
      leaves.add(MerkleTree.leafHash(Bytes.of(content)));
    }
    return leaves;
  }
}
